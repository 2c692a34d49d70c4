-- Precedes the scripts that may write above maxmemory. There, Redis rejects only the first write of a script, and only if that
-- command can need memory. Limits and locks may use a margin of 5% of maxmemory, which no new value or job can take.

local function info_number(info, name)
  local _, last = string.find(info, '\n' .. name .. ':', 1, true)
  return last and tonumber(string.match(info, '^%d+', last + 1)) or 0
end

-- Returns the memory that counts toward maxmemory, maxmemory or 0 if it is unknown, and whether the policy is noeviction.
local function memory_usage()
  local info = redis.pcall('INFO', 'memory')
  if type(info) ~= 'string' then
    return 0, 0, false
  end
  return info_number(info, 'used_memory') - info_number(info, 'mem_not_counted_for_evict'), info_number(info, 'maxmemory'),
    string.find(info, '\nmaxmemory_policy:noeviction', 1, true)
end

-- Takes the error reply to a write. If Redis is full but within the margin, makes it accept the script's further writes, and
-- returns true. A Redis that evicts has no margin, because it would evict a new lock immediately.
local function enter_margin(failure, key)
  if not string.find(failure.err, 'OOM', 1, true) then
    return false
  end
  local used, most, rejects = memory_usage()
  if not rejects or used >= 1.05 * most then
    return false
  end
  -- A write that needs no memory. It changes nothing, because no key expires earlier than this.
  redis.call('PEXPIRE', key, '-86400000', 'GT')
  return true
end

-- Replaces redis.call for a write that may be the first of its script. Runs no other command while Redis has room.
local function write_with_margin(command, key, ...) -- luacheck: ignore 211
  local reply = redis.pcall(command, key, ...)
  if type(reply) == 'table' and reply.err then
    enter_margin(reply, key)
    return redis.call(command, key, ...)
  end
  return reply
end
