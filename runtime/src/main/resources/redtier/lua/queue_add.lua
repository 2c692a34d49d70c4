-- Adds jobs to a queue, those with a delay to the sorted set of delayed ones. A job whose id is known is left as it is.
-- KEYS 1 stream of ready jobs, 2 delayed jobs by the ms at which they are due, 3 meta, 4 jobs of the last minutes that are
--   forgotten already, 5.. one key for each job
-- ARGV 1 channel that wakes workers, which is also the prefix of the keys, 2 token of this call, then for each job:
--   payload, delay in ms. The id is read from the job's key, so that 1000 jobs stay below the 3,999 arguments that
--   ElastiCache Serverless accepts. Two optional last arguments are the W3C traceparent and tracestate of the caller.
-- Reply for each job 1 added | 0 there is one of this id already
-- Safe to repeat with the same token, also when a job has been done meanwhile.
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local some_forgotten = redis.call('EXISTS', KEYS[4]) == 1
local trace, tracestate = ARGV[(#KEYS - 4) * 2 + 3], ARGV[(#KEYS - 4) * 2 + 4]

-- A worker becomes idle only when it finds no unclaimed job, so the first such job has woken the idle workers of every version.
local function has_unclaimed()
  local length = redis.call('XLEN', KEYS[1])
  for _, group in ipairs(length > 0 and redis.call('XINFO', 'GROUPS', KEYS[1]) or {}) do
    local fields = {}
    for i = 1, #group, 2 do
      fields[group[i]] = group[i + 1]
    end
    if fields.name == 'workers' then
      return fields.pending < length
    end
  end
  return false
end

-- The loop runs for up to 1000 jobs, so it formats nothing twice, and reads a job only if some of the IDs are known.
local run, sub, time, token = redis.call, string.sub, string.format('%.0f', now), ARGV[2] .. '.'
local id_at, some_known, written = #ARGV[1] + #':job:' + 1, run('EXISTS', unpack(KEYS, 5)) > 0, {}
local added, awake, wake = {}, has_unclaimed(), false
for i = 5, #KEYS do
  local key, call = KEYS[i], token .. i
  local known = (some_known or written[key]) and run('HMGET', key, 'added', 'call')
  if known and known[1] then
    added[i - 4] = known[2] == call and 1 or 0
  elseif some_forgotten and run('ZSCORE', KEYS[4], call) then
    added[i - 4] = 1
  else
    local id, delay = sub(key, id_at), ARGV[2 * i - 6]
    local state, field, place = 'Waiting', 'entry'
    if delay == '0' then
      place = run('XADD', KEYS[1], '*', 'id', id)
    else
      state, field, place = 'Delayed', 'due', string.format('%.0f', now + delay)
      run('ZADD', KEYS[2], place, id)
    end
    run('HSET', key, 'attempts', '0', 'added', time, 'state', state, 'call', call, field, place, 'payload', ARGV[2 * i - 7])
    if tracestate then
      run('HSET', key, 'trace', trace, 'tracestate', tracestate)
    elseif trace then
      run('HSET', key, 'trace', trace)
    end
    added[i - 4], written[key] = 1, true
    wake = wake or delay ~= '0' or not awake
  end
end
if wake then
  redis.call('PUBLISH', ARGV[1], 'work')
end
return added
