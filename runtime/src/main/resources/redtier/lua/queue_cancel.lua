-- Deletes a job that waits or is delayed. The field `entry` names its entry in the stream. That field is missing or
-- outdated if the job became due, or if version 1.4.0 added the entry. Each call then searches a part of the stream.
-- KEYS 1 stream of ready jobs, 2 delayed jobs, 3 meta, 4 the job, 5 leases
-- ARGV 1 id, 2 where to continue: empty at first, and then the reply of the previous call
-- Reply 1 deleted | 0 it is unknown, or in another state | where to continue, as '<pass> <start of the range>'
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local state, added, due, entry, call = unpack(redis.call('HMGET', KEYS[4], 'state', 'added', 'due', 'entry', 'call'))
if state ~= 'Waiting' and state ~= 'Delayed' then
  return 0
end

-- Reads up to `most` entries, in growing pages. Returns the job's entry, or else nil and where to continue if there are more.
local function search(start, finish, most)
  local count = 1
  while most > 0 do
    local page = redis.call('XRANGE', KEYS[1], start, finish, 'COUNT', count)
    for _, other in ipairs(page) do
      if other[2][2] == ARGV[1] then
        return other[1]
      end
    end
    if #page < count then
      return nil
    end
    start, most = '(' .. page[count][1], most - count
    count = math.min(2 * count, most)
  end
  return nil, start
end

-- Returns the ID that follows `earlier` entries from a time on. The last ID of each ms tells how many entries it had.
local function skip(ms, earlier)
  for _ = 1, earlier > 0 and 50 or 0 do
    local time = string.format('%.0f', ms)
    local last = redis.call('XREVRANGE', KEYS[1], time, time, 'COUNT', 1)[1]
    local count = last and string.match(last[1], '%d+$') + 1 or 0
    if earlier < count then
      break
    end
    ms, earlier = ms + 1, earlier - count
  end
  return string.format('%.0f-%d', ms, earlier)
end

if redis.call('ZREM', KEYS[2], ARGV[1]) == 0 then
  local pass, start = string.match(ARGV[2], '^(%d) (.*)$')
  local found = entry and search(entry, entry, 1)
  if not found and not pass then
    -- The entry was added after the job became due, unless the clock has stepped. The second pass covers that case.
    local since = tonumber(state == 'Delayed' and due or added or 0) - tonumber(redis.call('HGET', KEYS[3], 'ahead') or 0)
    -- The entries of one call of queue_add are consecutive, and `call` ends with the index of the job's key.
    local earlier = (state == 'Waiting' and string.match(call or '', '%.(%d+)$') or 5) - 5
    found = search(skip(math.max(0, since), earlier), '+', 255)
    pass, start = '1', string.format('%.0f-0', math.max(0, since - 50))
  end
  if not found then
    found, start = search(start, '+', 1000)
  end
  if found then
    -- A worker that has reserved the job then cannot begin it.
    if redis.call('XACK', KEYS[1], 'workers', found) == 1 then
      -- An expired lease would count as a waiting job.
      for _, lease in ipairs(redis.call('ZRANGEBYSCORE', KEYS[5], '-inf', string.format('%.0f', now), 'LIMIT', 0, 10000)) do
        if string.match(lease, '^(.*) ') == found then
          redis.call('ZREM', KEYS[5], lease)
        end
      end
    end
    redis.call('XDEL', KEYS[1], found)
  elseif start then
    return pass .. ' ' .. start
  elseif pass == '1' then
    return '2 -'
  end
end
redis.call('DEL', KEYS[4])
return 1
