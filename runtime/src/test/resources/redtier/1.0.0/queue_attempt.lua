-- Stands before each script that begins attempts. Begins the next one of a job that the claim `token` has reserved.
-- `silence` is the visibility timeout in ms, `most` the most attempts, `fresh` whether the job was reserved just now.
-- Returns {attempt, how many attempts do not count, payload, 1 if it may be run or 0 if its last attempt has ended in
-- silence, the job's traceparent if it has one} | 0 it is not the caller's (any more)
-- Safe to repeat: an attempt that this claim has begun is the same one again.
local function queue_attempt(ready, leases, key, entry, token, now, silence, most, fresh)
  local lease = entry .. ' ' .. token
  local payload, attempts, state, claim, spared, trace =
    unpack(redis.call('HMGET', key, 'payload', 'attempts', 'state', 'claim', 'spared', 'trace'))
  local begun = false
  if not fresh then
    local reserved = redis.call('ZSCORE', leases, lease)
    begun = reserved and attempts and state == 'Running' and claim == token .. ' ' .. attempts
    if not begun and (not reserved or tonumber(reserved) < now)
      or not redis.call('XPENDING', ready, 'workers', entry, entry, 1, 'claims')[1] then
      return 0
    end
  end
  if not payload then
    -- It has ended, or was discarded.
    redis.call('XACK', ready, 'workers', entry)
    redis.call('XDEL', ready, entry)
    redis.call('ZREM', leases, lease)
    return 0
  end
  attempts, spared = tonumber(attempts), tonumber(spared or 0)
  if not begun and state == 'Running' and attempts - spared >= tonumber(most) then
    return {attempts, spared, '', 0}
  end
  if not begun then
    attempts = attempts + 1
    redis.call('HSET', key, 'attempts', attempts, 'state', 'Running', 'claim', token .. ' ' .. attempts)
  end
  redis.call('ZADD', leases, string.format('%.0f', now + tonumber(silence)), lease)
  if not fresh then
    -- For workers of the first format, who look for silence here.
    redis.call('XCLAIM', ready, 'workers', 'claims', 0, entry, 'JUSTID')
  end
  return {attempts, spared, payload, 1, trace or nil}
end
