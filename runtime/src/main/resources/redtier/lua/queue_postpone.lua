-- Delays a running job and takes its attempt back, if the job is still the caller's. The delays of a job have a maximum sum.
-- KEYS 1 stream of ready jobs, 2 leases, 3 meta, 4 delayed jobs, 5 the job
-- ARGV 1 entry, 2 token of the claim, 3 attempt, 4 id, 5 error, 6 delay in ms, 7 maximum sum in ms, 8 channel that wakes workers
-- Reply 0 another worker has it or it is gone | 1 delayed | 2 it was delayed for too long, and is still the caller's
-- Safe to repeat.
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local attempts, state, claim, ended, postponed =
  unpack(redis.call('HMGET', KEYS[5], 'attempts', 'state', 'claim', 'ended', 'postponed'))
if ended == ARGV[2] then
  return 1
end
if state ~= 'Running' or attempts ~= ARGV[3] or claim ~= ARGV[2] .. ' ' .. attempts then
  return 0
end
postponed = tonumber(postponed or 0)
local delay = math.min(tonumber(ARGV[6]), tonumber(ARGV[7]) - postponed)
if delay <= 0 then
  return 2
end
if redis.call('XACK', KEYS[1], 'workers', ARGV[1]) == 0 then
  return 0
end
redis.call('XDEL', KEYS[1], ARGV[1])
redis.call('ZREM', KEYS[2], ARGV[1] .. ' ' .. ARGV[2])
local due = string.format('%.0f', now + delay)
redis.call('HSET', KEYS[5], 'error', ARGV[5], 'state', 'Delayed', 'ended', ARGV[2], 'due', due,
  'attempts', tonumber(attempts) - 1, 'postponed', string.format('%.0f', postponed + delay))
-- A worker has read the job, although the number of its attempt stays the same.
redis.call('HDEL', KEYS[5], 'unreadable', 'unreadable-attempt', 'place')
redis.call('ZADD', KEYS[4], due, ARGV[4])
redis.call('PUBLISH', ARGV[8], 'work')
return 1
