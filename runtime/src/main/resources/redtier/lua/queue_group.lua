-- Precedes queue_attempt and queue_take. Runs a command of the consumer group, and creates the group if it is missing.
-- Source: consumer groups of https://redis.io/docs/latest/develop/data-types/streams/. All workers are one consumer,
-- 'claims', so that no consumers are left behind; claims that version 0.1.0 wrote belong to the consumer 'workers'.
local function queue_group(ready, ...)
  local reply = redis.pcall(...)
  if not reply or not reply.err then
    return reply
  end
  if string.find(reply.err, 'NOGROUP') then
    redis.call('XGROUP', 'CREATE', ready, 'workers', '0', 'MKSTREAM')
  end
  return redis.call(...)
end
