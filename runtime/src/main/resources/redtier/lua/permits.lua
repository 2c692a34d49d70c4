-- Renews or releases one permit of a concurrency limit. limits.lua grants permits.
-- KEYS[1] sorted set of permit IDs, scored by the server time in ms at which the permit expires
-- ARGV[1] the permit's ID, in decimal
-- ARGV[2] the lease in ms, or 0 to release the permit
-- Reply 1
-- Safe to repeat. A renewal adds a permit that is missing, for example after a failover, even if that exceeds the
-- limit: the request is still running, and further requests have to wait for it.
local lease = tonumber(ARGV[2])
-- The first write needs no memory, so a full Redis accepts a renewal too.
redis.call('ZREM', KEYS[1], ARGV[1])
if lease == 0 then
  return 1
end
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZADD', KEYS[1], string.format('%.0f', now + lease), ARGV[1])
if redis.call('PTTL', KEYS[1]) < lease then
  redis.call('PEXPIRE', KEYS[1], ARGV[2])
end
return 1
