-- Returns a job whose payload the caller cannot read, and takes its attempt back. The job is due again after a twentieth of
-- the time that it has waited, but after 0.5 to 60 s, so that another instance may get it.
-- KEYS 1 stream of ready jobs, 2 leases, 3 meta, 4 delayed jobs, 5 the job
-- ARGV 1 entry, 2 token of the claim, 3 attempt, 4 id, 5 error, 6 longest wait in ms, 7 channel that wakes workers
-- Reply 0 another worker has it or it is gone | 1 returned | 2 it has waited too long, and is still the caller's
-- Safe to repeat.
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local attempts, state, claim, ended, since, counted =
  unpack(redis.call('HMGET', KEYS[5], 'attempts', 'state', 'claim', 'ended', 'unreadable', 'unreadable-attempt'))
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
  redis.call('HDEL', KEYS[5], 'unreadable', 'unreadable-attempt')
  return 2
end
if redis.call('XACK', KEYS[1], 'workers', ARGV[1]) == 0 then
  return 0
end
redis.call('XDEL', KEYS[1], ARGV[1])
redis.call('ZREM', KEYS[2], ARGV[1] .. ' ' .. ARGV[2])
local due = string.format('%.0f', now + math.min(math.max(math.floor((now - since) / 20), 500), 60000))
redis.call('HSET', KEYS[5], 'error', ARGV[5], 'state', 'Delayed', 'ended', ARGV[2], 'due', due,
  'attempts', tonumber(attempts) - 1, 'unreadable', string.format('%.0f', since), 'unreadable-attempt', attempts)
redis.call('ZADD', KEYS[4], due, ARGV[4])
redis.call('PUBLISH', ARGV[7], 'work')
return 1
