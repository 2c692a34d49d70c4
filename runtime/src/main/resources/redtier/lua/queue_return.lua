-- Returns a job to the end of the queue, and takes its attempt back, if the job is still the caller's.
-- KEYS 1 stream of ready jobs, 2 leases, 3 the job
-- ARGV 1 entry, 2 token of the claim, 3 attempt, 4 id, 5 channel that wakes workers, 6 "1" if its worker terminates, which is counted
-- Reply 1 returned | 0 another worker has it or it is gone
-- Safe to repeat.
local attempts, state, claim, ended = unpack(redis.call('HMGET', KEYS[3], 'attempts', 'state', 'claim', 'ended'))
if ended == ARGV[2] then
  return 1
end
if state ~= 'Running' or attempts ~= ARGV[3] or claim ~= ARGV[2] .. ' ' .. attempts
  or redis.call('XACK', KEYS[1], 'workers', ARGV[1]) == 0 then
  return 0
end
redis.call('XDEL', KEYS[1], ARGV[1])
redis.call('ZREM', KEYS[2], ARGV[1] .. ' ' .. ARGV[2])
redis.call('HSET', KEYS[3], 'state', 'Waiting', 'ended', ARGV[2], 'attempts', tonumber(attempts) - 1)
if ARGV[6] == '1' then
  redis.call('HINCRBY', KEYS[3], 'terminated', 1)
end
redis.call('HSET', KEYS[3], 'entry', redis.call('XADD', KEYS[1], '*', 'id', ARGV[4]))
redis.call('PUBLISH', ARGV[5], 'work')
return 1
