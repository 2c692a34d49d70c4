-- Sets one field in the hash of a recording, if there is room for it.
-- KEYS 1 the hash
-- ARGV 1 the start of the recording, 2 when the hash expires, both in ms since 1970, 3 the field, 4 its value
-- Reply 1 if the field was set. 0 if the hash belongs to another recording or would exceed 7 MiB, or if a Redis without eviction
--       would have less than 5% of its memory left for the application. Safe to repeat.
local stored = redis.call('HMGET', KEYS[1], 'start', 'bytes')
local size = #ARGV[3] + #ARGV[4] + 32
local bytes = (tonumber(stored[2]) or 0) + size
if stored[1] and stored[1] ~= ARGV[1] or bytes > 7 * 1024 * 1024 then
  return 0
end
local info = redis.pcall('INFO', 'memory')
if type(info) == 'string' and info:find('maxmemory_policy:noeviction', 1, true) then
  local most, used = tonumber(info:match('\nmaxmemory:(%d+)')) or 0, tonumber(info:match('\nused_memory:(%d+)')) or 0
  if most > 0 and used + size > 0.95 * most then
    return 0
  end
end
redis.call('HSET', KEYS[1], 'start', ARGV[1], 'bytes', bytes, ARGV[3], ARGV[4])
local time = redis.call('TIME')
redis.call('PEXPIRE', KEYS[1], string.format('%.0f', ARGV[2] - time[1] * 1000 - math.floor(time[2] / 1000)))
return 1
