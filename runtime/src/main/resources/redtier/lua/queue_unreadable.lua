-- Returns a job whose payload the caller cannot read, and takes its attempt back. Such jobs become due together, in rounds, so
-- that another instance may get them. Within a round, the fraction of a job's score keeps its original place in the queue.
-- KEYS 1 stream of ready jobs, 2 leases, 3 meta, 4 delayed jobs, 5 the job, 6 sorted set of '<place> <id>' for the next round
-- ARGV 1 entry, 2 token of the claim, 3 attempt, 4 id, 5 error, 6 longest wait in ms, 7 channel that wakes workers
-- Reply 0 another worker has it or it is gone | 1 returned | 2 it has waited too long, and is still the caller's
-- Safe to repeat.
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local attempts, state, claim, ended, since, counted, place =
  unpack(redis.call('HMGET', KEYS[5], 'attempts', 'state', 'claim', 'ended', 'unreadable', 'unreadable-attempt', 'place'))
if ended == ARGV[2] then
  return 1
end
if state ~= 'Running' or attempts ~= ARGV[3] or claim ~= ARGV[2] .. ' ' .. attempts then
  return 0
end
-- Another attempt number means that a worker has read the job since.
since = counted == attempts and tonumber(since) or now
if now - since >= tonumber(ARGV[6]) then
  -- A dead letter that is requeued waits anew.
  redis.call('HDEL', KEYS[5], 'unreadable', 'unreadable-attempt', 'place')
  return 2
end
if redis.call('XACK', KEYS[1], 'workers', ARGV[1]) == 0 then
  return 0
end
redis.call('XDEL', KEYS[1], ARGV[1])
redis.call('ZREM', KEYS[2], ARGV[1] .. ' ' .. ARGV[2])
if counted ~= attempts or not place then
  -- The ID of the job's entry, padded so that it sorts as text.
  local ms, number = string.match(ARGV[1], '^(%d+)%-(%d+)$')
  place = string.rep('0', 20 - #ms) .. ms .. string.rep('0', 20 - #number) .. number
end

local round = tonumber(redis.call('HGET', KEYS[3], 'round') or 0)
if round <= now then
  -- A twentieth of the job's wait, from 0.5 to 5 s. Many jobs get 10 ms each, up to a minute.
  local pause = math.max(500, math.min((now - since) / 20, 5000), math.min(10 * redis.call('ZCARD', KEYS[6]), 60000))
  round = now + math.floor(pause)
  redis.call('HSET', KEYS[3], 'round', string.format('%.0f', round))
  redis.call('DEL', KEYS[6])
end
local member = place .. ' ' .. ARGV[4]
redis.call('ZADD', KEYS[6], 0, member)
redis.call('PEXPIRE', KEYS[6], 120000)
-- Concurrent workers return jobs slightly out of order, so a few later jobs move back by one.
local rank = redis.call('ZCARD', KEYS[6]) - 1 - redis.call('ZREVRANK', KEYS[6], member)
for i, later in ipairs(redis.call('ZRANGE', KEYS[6], rank, rank + 256)) do
  local id = string.sub(later, #place + 2)
  if i == 1 or redis.call('ZSCORE', KEYS[4], id) then
    redis.call('ZADD', KEYS[4], string.format('%.3f', round + (rank + i - 1) / 1000), id)
  end
end
redis.call('HSET', KEYS[5], 'error', ARGV[5], 'state', 'Delayed', 'ended', ARGV[2], 'due', string.format('%.0f', round),
  'attempts', tonumber(attempts) - 1, 'unreadable', string.format('%.0f', since), 'unreadable-attempt', attempts, 'place', place)
redis.call('PUBLISH', ARGV[7], 'work')
return 1
