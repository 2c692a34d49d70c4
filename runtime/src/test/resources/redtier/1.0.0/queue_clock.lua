-- Stands before each script of queues that needs the time. The server's clock may step back, also by a failover to a node
-- whose clock is right: a timeout would then wait for that much longer. So a queue has a time of its own that goes on from
-- the latest one seen.
-- A Redis that is full refuses a script whose first write may need memory. That is right for new jobs; all other scripts
-- begin with a write that needs none, as jobs must be done to make room.
-- The key is the queue's hash `meta`: seen (latest time, noted once a second), ahead (of the server's clock, in ms) and
-- format, which is higher where a later version of the library keeps jobs in a way that this one does not know.
local function queue_time(key)
  local time = redis.call('TIME')
  local meta = redis.call('HMGET', key, 'seen', 'ahead', 'format')
  if tonumber(meta[3] or 2) > 2 then
    return nil, {err = 'ERR the jobs of this queue have format ' .. meta[3] .. ', and this version of the library knows 2;'
      .. ' update redtier-runtime'}
  end
  local seen, ahead = tonumber(meta[1] or 0), tonumber(meta[2] or 0)
  local now = time[1] * 1000 + math.floor(time[2] / 1000) + ahead
  if now < seen then
    redis.call('HSET', key, 'ahead', string.format('%.0f', ahead + seen - now))
    return seen
  end
  if now - seen >= 1000 then
    redis.call('HSET', key, 'seen', string.format('%.0f', now), 'format', 2)
  end
  return now
end
