-- Begins the next attempt of jobs that the caller has reserved, and hands out their payloads, up to a number of bytes.
-- KEYS 1 stream of ready jobs, 2 leases, 3 meta, 4.. one key for each job
-- ARGV 1 token of the claim, 2 visibility timeout in ms, 3 most attempts, 4 bytes after which no further job is begun, then
--   the entry of each job
-- Reply for the first jobs, one at least, what queue_attempt says
-- Safe to repeat.
redis.call('HDEL', KEYS[3], '')
local now, refusal = queue_time(KEYS[3])
if not now then
  return refusal
end
local bytes, reply = 0, {}
for i = 4, #KEYS do
  local attempt = queue_attempt(KEYS[1], KEYS[2], KEYS[i], ARGV[i + 1], ARGV[1], now, ARGV[2], ARGV[3], false)
  reply[#reply + 1] = attempt
  bytes = bytes + (attempt ~= 0 and #attempt[3] or 0)
  if bytes >= tonumber(ARGV[4]) then
    return reply
  end
end
return reply
