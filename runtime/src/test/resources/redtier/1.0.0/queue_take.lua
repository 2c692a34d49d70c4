-- Stands before each script that reserves jobs. Moves delayed jobs that are due to the ready ones, then takes up to `most` jobs:
-- first those whose worker was silent for too long, then new ones. It touches no job, as their keys can't be declared before
-- their ids are known.
-- Source: consumer groups of https://redis.io/docs/latest/develop/data-types/streams/. All workers are one consumer,
-- 'claims', so that no consumers are left behind; claims of the first format are those of the consumer 'workers'.
-- `silence` is the visibility timeout in ms, for jobs without a lease.
-- Returns entry, id for each job; then the last new entry if there may be more after it, else nil; or nil and an error.
local function queue_take(ready, delayed, leases, now, most, silence)
  local group, consumer, time = 'workers', 'claims', string.format('%.0f', now)
  local taken, left, last = {}, most, nil

  for _, id in ipairs(redis.call('ZRANGEBYSCORE', delayed, '-inf', time, 'LIMIT', 0, 100)) do
    redis.call('ZREM', delayed, id)
    redis.call('XADD', ready, '*', 'id', id)
  end

  local function take(entry, name)
    local id = entry and entry[2] and entry[2][2]
    if id then
      taken[#taken + 1] = name
      taken[#taken + 1] = id
      left = left - 1
    else
      redis.call('XACK', ready, group, name)
    end
  end

  -- Where there are no leases at all, whatever is pending is nobody's but by its silence.
  local others = {'XPENDING', ready, group, 'IDLE', silence, '-', '+', left}
  if redis.call('EXISTS', leases) == 1 then
    others[#others + 1] = 'workers'
  end
  local silent = redis.pcall(unpack(others))
  if silent.err then
    if not string.find(silent.err, 'NOGROUP') then
      return nil, silent
    end
    redis.call('XGROUP', 'CREATE', ready, group, '0', 'MKSTREAM')
    silent = {}
  end
  for _, pending in ipairs(silent) do
    take(redis.call('XCLAIM', ready, group, consumer, silence, pending[1])[1], pending[1])
  end

  if left > 0 then
    for _, lease in ipairs(redis.call('ZRANGEBYSCORE', leases, '-inf', time, 'LIMIT', 0, left)) do
      redis.call('ZREM', leases, lease)
      local name = string.match(lease, '^(.*) ')
      -- Else the job has ended, or a worker of the first format has it now.
      if redis.call('XPENDING', ready, group, name, name, 1, consumer)[1] then
        take(redis.call('XCLAIM', ready, group, consumer, 0, name)[1], name)
      end
    end
  end
  if left > 0 then
    local new = redis.call('XREADGROUP', 'GROUP', group, consumer, 'COUNT', left, 'STREAMS', ready, '>')
    for _, entry in ipairs(new and new[1] and new[1][2] or {}) do
      take(entry, entry[1])
      last = entry[1]
    end
  end
  return taken, left == 0 and last or nil
end

-- Tells of jobs that nobody has taken yet: entry, id for each of the first ones after an entry.
local function queue_coming(ready, last, most)
  local coming = {}
  for _, entry in ipairs(last and redis.call('XRANGE', ready, '(' .. last, '+', 'COUNT', most) or {}) do
    coming[#coming + 1] = entry[1]
    coming[#coming + 1] = entry[2][2]
  end
  return coming
end
