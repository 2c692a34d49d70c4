-- Precedes queue_batch. Completes the jobs that are still the caller's.
-- Each job is {key, entry, token of the claim, event}. `keep` is how long to remember a job in ms. `forgotten` is the key of the
-- recent jobs that are not remembered, or nil, and `repeats` is how long a call that added a job may be repeated in ms.
-- Returns for each job 1 completed | 0 another worker has it, nothing written | 2 there is no such job (any more) | 3 the same
-- claim has completed it before
local function queue_end(ready, leases, jobs, keep, events, forgotten, repeats, now)
  local reply, owned, entries, ended_leases, calls = {}, {}, {}, {}, {}
  local time = forgotten and now and string.format('%.0f', now)
  -- All reads come first, so that an error leaves no job half completed.
  for i, job in ipairs(jobs) do
    local stored = redis.call('HMGET', job[1], 'attempts', 'state', 'claim', 'ended', 'call')
    if not stored[1] then
      reply[i] = 2
    elseif stored[4] == job[3] then
      reply[i] = 3
    elseif stored[2] ~= 'Running' or stored[3] ~= job[3] .. ' ' .. stored[1] then
      reply[i] = 0
    else
      local n = #owned + 1
      reply[i], owned[n], entries[n], ended_leases[n] = 1, job, job[2], job[2] .. ' ' .. job[3]
      if time and stored[5] then
        calls[#calls + 1] = time
        calls[#calls + 1] = stored[5]
      end
    end
  end
  if not owned[1] then
    return reply
  end
  redis.call('XACK', ready, 'workers', unpack(entries))
  redis.call('XDEL', ready, unpack(entries))
  redis.call('ZREM', leases, unpack(ended_leases))
  if calls[1] then
    redis.call('ZADD', forgotten, unpack(calls))
    redis.call('ZREMRANGEBYSCORE', forgotten, '-inf', string.format('%.0f', now - tonumber(repeats)))
    redis.call('PEXPIRE', forgotten, repeats)
  end
  for _, job in ipairs(owned) do
    if keep == '0' then
      redis.call('DEL', job[1])
    else
      redis.call('HDEL', job[1], 'payload', 'error', 'claim', 'due', 'entry')
      redis.call('HSET', job[1], 'state', 'Completed', 'ended', job[3])
      redis.call('PEXPIRE', job[1], keep)
    end
    redis.call('PUBLISH', events, job[4])
  end
  return reply
end
