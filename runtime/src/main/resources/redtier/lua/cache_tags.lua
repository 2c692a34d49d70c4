-- Invalidates tags, and returns the invalidations that the caller does not know yet. The log is a sorted set with the hash
-- of each invalidated tag, scored by the version of its last invalidation. A version is the server's time in microseconds,
-- and always above the previous version. The member "@floor" has the negated floor as its score: values that were loaded
-- before the floor are invalid, because the log no longer covers that time.
-- KEYS 1 log
-- ARGV 1 the caller's position in the log, or -1 to get no invalidations, 2 the tag at that position or "", 3 the highest
--      position that the caller has seen in a value, 4 ms after which an invalidation is dropped, 5 channel or "" to tell
--      nobody, 6... hashes of the tags to invalidate
-- Reply {floor, newest version, tag, version, tag, version...}, oldest first, at most one page
-- Message "@tags:<floor> <previous newest version> <new newest version> <tag>...", with consecutive versions
-- Safe to repeat.
-- If the server refuses the message, the reply is as UnsentMessages describes.
local MAX_TAGS, PAGE, TTL = 50000, 2000, 2592000000
local log, position, seen = KEYS[1], tonumber(ARGV[1]), tonumber(ARGV[3])
local function text(number)
  return string.format('%.0f', number)
end
local function score(member)
  return tonumber(redis.call('ZSCORE', log, member) or '0')
end
-- Returns how many tags the log may keep. It grows in steps, and not into the last 5% of a Redis with noeviction.
local function capacity(before, after)
  local step = 256
  local reached = math.floor(before / step) * step
  local info = after >= reached + step and redis.pcall('INFO', 'memory')
  if type(info) == 'string' and info:find('maxmemory_policy:noeviction', 1, true) then
    local most, used = tonumber(info:match('\nmaxmemory:(%d+)')) or 0, tonumber(info:match('\nused_memory:(%d+)')) or 0
    if most > 0 and used - (tonumber(info:match('\nmem_not_counted_for_evict:(%d+)')) or 0) > 0.95 * most then
      return math.max(4 * step, reached)
    end
  end
  return MAX_TAGS
end
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local floor = -score('@floor')
local head = math.max(floor, tonumber(redis.call('ZRANGE', log, -1, -1, 'WITHSCORES')[2] or '0'))

-- Redis has evicted the log, or a failover has lost its end. Unknown invalidations are missing, so the log starts again.
local known = math.max(position, seen)
if floor == 0 or known > head or (position > floor and ARGV[2] ~= '' and score(ARGV[2]) < position) then
  floor = math.max(now, head + 1, known + 1)
  head = floor
  redis.call('DEL', log)
  redis.call('ZADD', log, text(-floor), '@floor')
end

local message
if #ARGV > 5 then
  -- At maxmemory, Redis rejects only the first write of a script, and only if that command can need memory.
  redis.call('PEXPIRE', log, text(TTL))
  local previous, added = head, 0
  head = math.max(head, now)
  for i = 6, #ARGV do
    head = head + 1
    added = added + redis.call('ZADD', log, text(head), ARGV[i])
  end
  local expired = math.min(PAGE, redis.call('ZCOUNT', log, 0, text(now - ARGV[4] * 1000)))
  local size = redis.call('ZCARD', log) - 1
  local dropped = math.max(expired, size - capacity(size - added, size))
  if dropped > 0 then
    floor = tonumber(redis.call('ZRANGE', log, dropped, dropped, 'WITHSCORES')[2])
    redis.call('ZREMRANGEBYRANK', log, 1, dropped)
    redis.call('ZADD', log, text(-floor), '@floor')
  end
  if ARGV[5] ~= '' then
    message = '@tags:' .. text(floor) .. ' ' .. text(previous) .. ' ' .. text(head) .. ' ' .. table.concat(ARGV, ' ', 6)
  end
end
if redis.call('PTTL', log) < TTL - 86400000 then
  redis.call('PEXPIRE', log, text(TTL))
end

local reply = {floor, head}
if position >= 0 and position < head then
  local first = redis.call('ZCOUNT', log, '-inf', text(position))
  for i, part in ipairs(redis.call('ZRANGE', log, first, first + PAGE - 1, 'WITHSCORES')) do
    reply[i + 2] = i % 2 == 1 and part or tonumber(part)
  end
end
if message and type(redis.pcall('PUBLISH', ARGV[5], message)) == 'table' then
  return {'@unsent', reply, ARGV[5], message}
end
return reply
