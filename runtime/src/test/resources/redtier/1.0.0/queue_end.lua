-- Stands before each script that ends a job well, only if it still is the caller's.
-- KEYS 1 stream of ready jobs, 2 leases, 3 meta, 4 the job; `forgotten` has the jobs of the last minutes that are forgotten
--   already: only if this one may be one of them soon, since a slot that moves holds up who names a key that is not there
-- ARGV 1 entry, 2 token of the claim, 3 how long to remember the job in ms, 4 how long a call that added it may be repeated
--   in ms, 5 channel of events, 6 event
-- Returns 1 completed | 0 another worker has it, nothing written | 2 there is no such job (any more) | 3 it was completed
--   before, by the same claim
local function queue_end(forgotten)
  local attempts, state, claim, ended, call =
    unpack(redis.call('HMGET', KEYS[4], 'attempts', 'state', 'claim', 'ended', 'call'))
  if not attempts then
    return 2
  end
  if ended == ARGV[2] then
    return 3
  end
  if state ~= 'Running' or claim ~= ARGV[2] .. ' ' .. attempts
    or redis.call('XACK', KEYS[1], 'workers', ARGV[1]) == 0 then
    return 0
  end
  redis.call('XDEL', KEYS[1], ARGV[1])
  redis.call('ZREM', KEYS[2], ARGV[1] .. ' ' .. ARGV[2])
  if call and forgotten then
    local now = queue_time(KEYS[3])
    if now then
      redis.call('ZADD', forgotten, string.format('%.0f', now), call)
      redis.call('ZREMRANGEBYSCORE', forgotten, '-inf', string.format('%.0f', now - tonumber(ARGV[4])))
      redis.call('PEXPIRE', forgotten, ARGV[4])
    end
  end
  if ARGV[3] == '0' then
    redis.call('DEL', KEYS[4])
  else
    redis.call('HSET', KEYS[4], 'state', 'Completed', 'ended', ARGV[2])
    redis.call('HDEL', KEYS[4], 'payload', 'error', 'claim', 'due')
    redis.call('PEXPIRE', KEYS[4], ARGV[3])
  end
  redis.call('PUBLISH', ARGV[5], ARGV[6])
  return 1
end
