-- Precedes queue_attempt and queue_take. Runs a command of the consumer group, and creates the group if it is missing.
-- Source: consumer groups of https://redis.io/docs/latest/develop/data-types/streams/. All workers are one consumer,
-- 'claims', so that no consumers are left behind; claims of the first format are those of the consumer 'workers'.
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

-- Returns whether an entry is pending, and no worker of the first format has taken it over.
local function queue_is_claimed(ready, entry)
  return queue_group(ready, 'XPENDING', ready, 'workers', entry, entry, '1', 'claims')[1] ~= nil
end
