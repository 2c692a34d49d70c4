-- Precedes each script that removes dead letters. Retries one from its first attempt on, or deletes it.
-- Returns whether the job was a dead letter.
local function queue_remove_dead(ready, dead, key, id, retry)
  if redis.call('ZREM', dead, id) == 0 then
    return false
  end
  if retry then
    redis.call('HSET', key, 'attempts', 0, 'spared', 0, 'state', 'Waiting')
    redis.call('HDEL', key, 'terminated', 'postponed')
    redis.call('HSET', key, 'entry', redis.call('XADD', ready, '*', 'id', id))
  else
    redis.call('DEL', key)
  end
  return true
end
