-- Precedes queue_batch. Lets at most `burst` jobs begin in any `period` ms. The field `starts` of the meta hash lists recent starts
-- as '<ms>:<count>', the oldest first. Starts within the same 10 ms share an entry, which has the time of the last one.
-- Returns a table in which `left` is the number of jobs that may begin now.
local function queue_rate(meta, burst, period, now)
  local stored, throttled = unpack(redis.call('HMGET', meta, 'starts', 'throttled'))
  local entries, used, oldest, newest, newest_count = {}, 0, nil, 0, 0
  for time, count in string.gmatch(stored or '', '(%d+):(%d+)') do
    if tonumber(time) + period > now then
      entries[#entries + 1] = time .. ':' .. count
      newest, newest_count = tonumber(time), tonumber(count)
      used, oldest = used + newest_count, oldest or newest
    end
  end
  local rate = {left = math.max(0, burst - used)}

  -- Records starts, at most once in a call.
  function rate.count(started)
    rate.left = rate.left - started
    if math.floor(newest / 10) >= math.floor(now / 10) then
      entries[#entries] = nil
      started = started + newest_count
    end
    entries[#entries + 1] = string.format('%.0f', math.max(now, newest)) .. ':' .. started
    redis.call('HSET', meta, 'starts', table.concat(entries, ' '))
  end

  -- Notes for queue_stats that a free worker must wait. Returns the ms until more jobs may begin.
  function rate.throttle()
    local lifetime, renewal = 5000, 2500
    if tonumber(throttled or 0) - now < renewal then
      redis.call('HSET', meta, 'throttled', string.format('%.0f', now + lifetime))
    end
    return (oldest or now) + period - now
  end

  return rate
end
