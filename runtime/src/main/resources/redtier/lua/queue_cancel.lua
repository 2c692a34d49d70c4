-- Deletes a job that waits or is delayed. A job does not know its entry in the stream, so each call searches a part of the stream.
-- KEYS 1 stream of ready jobs, 2 delayed jobs, 3 meta, 4 the job, 5 leases
-- ARGV 1 id, 2 where to continue: empty at first, and then the reply of the previous call
-- Reply 1 deleted | 0 it is unknown, or in another state | where to continue, as '<pass> <start of the range>'
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local state, added, due = unpack(redis.call('HMGET', KEYS[4], 'state', 'added', 'due'))
if state ~= 'Waiting' and state ~= 'Delayed' then
  return 0
end
if redis.call('ZREM', KEYS[2], ARGV[1]) == 0 then
  local pass, start = string.match(ARGV[2], '^(%d) (.*)$')
  if not pass then
    -- The entry was added after the job became due, unless the clock has stepped. The second pass covers that case.
    local since = tonumber(state == 'Delayed' and due or added or 0) - tonumber(redis.call('HGET', KEYS[3], 'ahead') or 0)
    pass, start = '1', string.format('%.0f-0', math.max(0, since - 50))
  end
  local entries, found = redis.call('XRANGE', KEYS[1], start, '+', 'COUNT', 1000), nil
  for _, entry in ipairs(entries) do
    if entry[2][2] == ARGV[1] then
      found = entry[1]
    end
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
  elseif #entries == 1000 then
    return pass .. ' (' .. entries[1000][1]
  elseif pass == '1' then
    return '2 -'
  end
end
redis.call('DEL', KEYS[4])
return 1
