-- Keeps an instance's report, forgets those of instances that fell silent, and counts the live ones, by the server's clock.
-- KEYS 1 sorted set of instances by the time at which they were last heard of, 2 hash of their reports, 3 if there is one,
--      what tells this Redis from others, whatever their addresses are
-- ARGV 1 this instance, 2 milliseconds after which a silent one does not count, 3 its report; '' when it ends, 4 what KEYS[3]
--      becomes if there is nothing. It lives for 30 days from the last call
-- Reply {number of live instances, what KEYS[3] holds, the requests for recordings, the time in microseconds}.
--      Safe to repeat.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local function forget(from, to)
  for _, silent in ipairs(redis.call('ZRANGEBYSCORE', KEYS[1], from, to)) do
    redis.call('ZREM', KEYS[1], silent)
    redis.call('HDEL', KEYS[2], silent)
  end
end
forget('-inf', string.format('%.0f', now - ARGV[2]))
-- Heard of before the clock stepped back; those that live tell so again.
forget(string.format('%.0f', now + ARGV[2]), '+inf')
if ARGV[3] == '' then
  redis.call('ZREM', KEYS[1], ARGV[1])
  redis.call('HDEL', KEYS[2], ARGV[1])
else
  if redis.call('ZSCORE', KEYS[1], ARGV[1]) then
    -- This write needs no memory, so a full Redis accepts the renewal of a report.
    redis.call('PEXPIRE', KEYS[1], ARGV[2])
  end
  redis.call('ZADD', KEYS[1], string.format('%.0f', now), ARGV[1])
  redis.call('HSET', KEYS[2], ARGV[1], ARGV[3])
  redis.call('PEXPIRE', KEYS[1], ARGV[2])
  redis.call('PEXPIRE', KEYS[2], ARGV[2])
end
local id = false
if KEYS[3] then
  id = redis.call('GET', KEYS[3]) or ARGV[4]
  redis.call('SET', KEYS[3], id, 'PX', '2592000000')
end
return {redis.call('ZCARD', KEYS[1]), id, redis.call('HGET', KEYS[2], 'recordings') or '',
  string.format('%.0f', time[1] * 1000000 + time[2])}
