-- Follows memory.lua, and precedes the scripts that store a cached value. cache_write must come before every other write,
-- because a full Redis checks only the first.
-- KEYS 1 value, 2 lease
-- ARGV 2 ttl in ms, 5 rule, 6 value, or 6, 7... fields and values of a Hash
-- The rule begins with what a refusal does: "d" deletes the previous value, "k" keeps it, and "e" keeps it and is an error. Then
-- follows the reserve in percent if it is to be checked, or "x" if the caller knows that it is reached.
-- "r" is "d" for the reload of a stale value, and "p" is "d" for an explicit put. With "e", "p" and "r", a value that has not
-- grown always replaces the previous one.
-- A marker, which invalidates other values, always replaces another marker. Requests choose the keys of markers, so new keys are
-- bounded: "o" and the reserve skips them beyond half of the reserve.
-- luacheck: read globals info_number memory_usage enter_margin

-- Returns whether the value must be refused, and the caller's allowance: the bytes that it may store without another check,
-- -1 if the reserve is reached, or -2 if there is no reserve. The allowances of all clients add up to half of the reserve.
local function cache_room() -- luacheck: ignore 211
  local check = string.sub(ARGV[5], 2)
  if check == '' or check == 'x' then
    return check == 'x'
  end
  local used, most, rejects = memory_usage()
  if string.sub(ARGV[5], 1, 1) == 'o' then
    return rejects and most > 0 and used > most * (1 - tonumber(check) / 200) and redis.call('EXISTS', KEYS[1]) == 0
  end
  if most == 0 or not rejects then
    return false, -2
  end
  local reserve, size = most * tonumber(check) / 100, 0
  for i = 6, #ARGV do
    size = size + #ARGV[i]
  end
  -- The used memory includes the arguments of this call.
  if used - size >= most - reserve then
    return true, -1
  end
  local info = redis.pcall('INFO', 'clients')
  local clients = math.max(16, type(info) == 'string' and info_number(info, 'connected_clients') or 0)
  return used > most - reserve / 2, math.floor(reserve / 2 / clients)
end

-- Sizes are compared in classes, so that small changes pass, but do not add up.
local function size_class(size)
  return math.ceil(math.log(math.max(128, size)) / math.log(1.06))
end

-- Returns whether the value replaces one of at least its size class, and whether it also has no more bytes.
local function cache_replaces_in_place()
  if not string.find(ARGV[5], '^[epr]') then
    return false
  end
  local old = ARGV[7] and #table.concat(redis.pcall('HGETALL', KEYS[1])) or redis.pcall('STRLEN', KEYS[1])
  if type(old) ~= 'number' or old == 0 then
    return false
  end
  local new = #table.concat(ARGV, '', 6)
  return size_class(new) <= size_class(old), new <= old
end

local function may_exceed_maxmemory(rule, failure)
  if rule == 'o' then
    return redis.call('EXISTS', KEYS[1]) == 1
  end
  local in_class, no_larger = cache_replaces_in_place()
  return no_larger or in_class and enter_margin(failure, KEYS[1])
end

-- Writes the value. Returns whether it is stored, and the error that the caller must get, if there is one.
local function cache_write() -- luacheck: ignore 211
  -- The empty SETRANGE changes nothing, but is rejected like any write that can need memory.
  local reply = ARGV[7] and redis.pcall('SETRANGE', KEYS[2], 0, '') or redis.pcall('SET', KEYS[1], ARGV[6], 'PX', ARGV[2])
  if type(reply) == 'table' and reply.err then
    local full, rule = string.find(reply.err, 'OOM', 1, true), string.sub(ARGV[5], 1, 1)
    if not (full and may_exceed_maxmemory(rule, reply)) then
      return false, (not full or rule == 'e') and reply
    end
  elseif not ARGV[7] then
    return true
  end
  redis.call('DEL', KEYS[1])
  if ARGV[7] then
    -- A Hash has at most 1000 fields, and unpack takes almost 8000 arguments.
    redis.call('HSET', KEYS[1], unpack(ARGV, 6))
    redis.call('PEXPIRE', KEYS[1], ARGV[2])
  else
    redis.call('SET', KEYS[1], ARGV[6], 'PX', ARGV[2])
  end
  return true
end
