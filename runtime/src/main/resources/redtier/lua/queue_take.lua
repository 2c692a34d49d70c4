-- Precedes queue_batch. Selects jobs to reserve. It touches no job, as their keys can't be declared before their ids are known.

-- Moves delayed jobs that are due to the ready ones. Returns the ms until the next one is due, or -1 if there is none.
local function queue_move_due(ready, delayed, now)
  local due = redis.call('ZRANGE', delayed, '0', '0', 'WITHSCORES')[2]
  if due and tonumber(due) <= now then
    local ids = redis.call('ZRANGEBYSCORE', delayed, '-inf', string.format('%.0f', now), 'LIMIT', '0', '100')
    redis.call('ZREM', delayed, unpack(ids))
    for _, id in ipairs(ids) do
      redis.call('XADD', ready, '*', 'id', id)
    end
    due = redis.call('ZRANGE', delayed, '0', '0', 'WITHSCORES')[2]
  end
  return due and math.max(0, tonumber(due) - now) or -1
end

-- Takes up to `needed` jobs for idle workers, and `ahead` more. A scan first takes the jobs whose lease expired at least `scan`
-- ms ago, and those without a lease that have been idle for `silence` ms. New jobs follow. Only idle workers take leases that
-- have just expired, because these include the jobs that other workers have reserved ahead.
-- Returns {entry, id for each job}, and whether another scan may find more.
local function queue_take(ready, leases, now, needed, ahead, scan, silence)
  local taken, seen, more = {}, {}, false

  local function missing(wanted)
    return wanted - #taken / 2
  end

  local function take(entry, name)
    local id = entry and entry[2] and entry[2][2]
    if not id then
      redis.call('XACK', ready, 'workers', name)
    elseif not seen[name] then
      -- An entry can have two leases if version 0.1.0 claimed it in between.
      seen[name] = true
      taken[#taken + 1] = name
      taken[#taken + 1] = id
    end
  end

  -- Returns whether it found as many leases as it looked for.
  local function take_expired(before, most)
    local expired = redis.call('ZRANGEBYSCORE', leases, '-inf', string.format('%.0f', before), 'LIMIT', '0', most)
    for _, lease in ipairs(expired) do
      redis.call('ZREM', leases, lease)
      local name = string.match(lease, '^(.*) ')
      take(queue_group(ready, 'XCLAIM', ready, 'workers', 'claims', '0', name)[1], name)
    end
    return #expired == most
  end

  local wanted = needed + ahead
  if scan then
    more = take_expired(now - scan, wanted)
  end
  if scan and missing(wanted) > 0 then
    -- Claims that version 0.1.0 wrote have no lease, and time out by their idle time. So do all claims if the leases are lost.
    local most = missing(wanted)
    local others = {'XPENDING', ready, 'workers', 'IDLE', silence, '-', '+', most}
    if redis.call('EXISTS', leases) == 1 then
      others[#others + 1] = 'workers'
    end
    local silent = queue_group(ready, unpack(others))
    for _, pending in ipairs(silent) do
      take(redis.call('XCLAIM', ready, 'workers', 'claims', silence, pending[1])[1], pending[1])
    end
    more = more or #silent == most
  end
  if missing(wanted) > 0 then
    local new = queue_group(ready, 'XREADGROUP', 'GROUP', 'workers', 'claims', 'COUNT', missing(wanted), 'STREAMS', ready, '>')
    for _, entry in ipairs(new and new[1] and new[1][2] or {}) do
      take(entry, entry[1])
    end
  end
  if missing(needed) > 0 and take_expired(now, missing(needed)) then
    more = more or missing(needed) > 0
  end
  return taken, more
end
