-- Precedes queue_batch. Each job is {key, entry, token of the claim that has reserved it}.

-- Extends the leases of the first `count` jobs until `ends`. Returns the set of the indexes of those that are still the
-- caller's. A job can be named twice, if the caller has taken over its own reservation.
local function queue_hold(ready, leases, jobs, count, ends)
  local scored, entries, indexes, held = {}, {}, {}, {}
  for i = 1, count do
    scored[2 * i - 1] = ends
    scored[2 * i] = jobs[i][2] .. ' ' .. jobs[i][3]
  end
  -- A worker that takes a job over removes the job's lease.
  local all_leased = redis.call('ZADD', leases, 'XX', 'CH', unpack(scored)) == count
  for i = 1, count do
    if all_leased or redis.call('ZSCORE', leases, scored[2 * i]) then
      entries[#entries + 1] = jobs[i][2]
      indexes[jobs[i][2]] = i
    end
  end
  if entries[1] then
    -- Omits canceled jobs, and resets the idle times, by which queue_take detects a timeout if the leases are lost.
    entries[#entries + 1] = 'JUSTID'
    for _, entry in ipairs(queue_group(ready, 'XCLAIM', ready, 'workers', 'claims', '0', unpack(entries))) do
      held[indexes[entry]] = true
    end
  end
  return held
end

-- Begins the next attempt of the first jobs, until their payloads have `bytes`. `ends` is when these attempts time out.
-- Returns for each of those jobs {attempt, how many attempts do not count, payload, 1 if it may be run or 0 if that attempt has
-- timed out and the caller must record its failure, how often a terminating worker has returned it, the job's traceparent and
-- tracestate if it has them} | 0 it is not the caller's (any more); and then how many are the caller's.
-- `rate` is what queue_rate returns, or nil. A job above the rate is no longer the caller's: its lease expires `now`.
-- Safe to repeat: an attempt that this claim has begun is the same one again.
local function queue_attempt(ready, leases, jobs, bytes, ends, rate, now)
  local stored, reply, owned, started = {}, {}, 0, 0
  while bytes > 0 and #stored < #jobs do
    local fields = redis.call('HMGET', jobs[#stored + 1][1],
      'payload', 'attempts', 'state', 'claim', 'spared', 'terminated', 'trace', 'tracestate')
    stored[#stored + 1] = fields
    bytes = bytes - #(fields[1] or '')
  end
  local held = queue_hold(ready, leases, jobs, #stored, ends)
  for i, fields in ipairs(stored) do
    local key, entry, token = unpack(jobs[i])
    local payload, attempts, state, claim, spared, terminated, trace, tracestate = unpack(fields)
    if held[i] and payload and state ~= 'Running' and rate and started >= rate.left then
      redis.call('ZADD', leases, string.format('%.0f', now), entry .. ' ' .. token)
      reply[i] = 0
    elseif held[i] and payload then
      local begun = state == 'Running' and claim == token .. ' ' .. attempts
      attempts, spared, owned = tonumber(attempts), tonumber(spared or 0), owned + 1
      if state == 'Running' and not begun then
        reply[i] = {attempts, spared, '', 0, 0}
      else
        if not begun then
          attempts, started = attempts + 1, started + 1
          local number = tostring(attempts)
          redis.call('HSET', key, 'attempts', number, 'state', 'Running', 'claim', token .. ' ' .. number)
        end
        reply[i] = {attempts, spared, payload, 1, tonumber(terminated or 0), trace or nil, trace and tracestate or nil}
      end
    else
      if held[i] then
        -- It has ended, or was discarded.
        redis.call('XACK', ready, 'workers', entry)
        redis.call('XDEL', ready, entry)
      end
      redis.call('ZREM', leases, entry .. ' ' .. token)
      reply[i] = 0
    end
  end
  if rate and started > 0 then
    rate.count(started)
  end
  return reply, owned
end
