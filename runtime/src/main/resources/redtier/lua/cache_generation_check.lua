-- Returns the generation of a cache, and can repair its keys. Otherwise it writes only if a purge may have been lost.
-- KEYS 1 generation of the cache, 2 its copy
-- ARGV 1 ttl in ms, 2 the generation or placeholder that the caller knows, or 0, 3 "1" if the cache may be purged,
--      4 the last generation that the caller knows to come from cache_tags_generation.lua, 5 "1" to repair the keys
-- Reply {the generation, or 0 or a placeholder if the cache was never purged; 1 if the keys need a repair}
-- On a Redis that evicts, missing keys could have held a purge. A cache that was never purged therefore gets a placeholder, the
-- negated time. A caller that no longer finds its placeholder or any generation purges the cache.
-- Safe to repeat.
local HOUR, RENEW_AFTER, TOUCHES = 3600000, 300000, 1000

-- The eviction policy, if Redis evicts and the cache may be purged. A server that hides its policy from scripts may evict.
local evicts = false
if ARGV[3] == '1' then
  local info = redis.pcall('INFO', 'memory')
  local policy = type(info) == 'string' and string.match(info, '\nmaxmemory_policy:(%S+)')
  evicts = not policy or not string.find(info, '\nmaxmemory:0\r', 1, true) and string.match(policy, '%-(%a+)')
end

local stored, copy = redis.call('GET', KEYS[1]), redis.call('GET', KEYS[2])
local known, first, second = tonumber(ARGV[2]), stored and tonumber(stored), copy and tonumber(copy)
local of_tags = stored and string.sub(stored, 1, 1) == '0'
local found = math.max(first or second or 0, second or first or 0)
if of_tags then
  found = second or first == tonumber(ARGV[4]) and known or first
end
local generation = known > 0 and math.max(found, known) or found
local purges = false
-- A server that refuses TIME has no purge to lose.
local time = evicts and (found == 0 or found < 0 and known ~= 0 and known ~= found) and redis.pcall('TIME')
if time and not time.err then
  local now = time[1] * 1000000 + time[2]
  purges = known ~= 0
  generation = purges and math.max(known + 1, now) or -now
end

local text = string.format('%.0f', generation)
local wanted = of_tags and first > generation and stored or text
-- This script sets TTLs of whole hours, so the remainder tells when it has last written.
local left = redis.call('PTTL', KEYS[1])
local old = evicts and (left < 12 * HOUR or -left % HOUR > RENEW_AFTER)
if generation == 0 or stored == wanted and copy == text and not old then
  return {generation, 0}
elseif ARGV[5] ~= '1' and not purges then
  return {generation > 0 and generation or found, 1}
end
local ttl = string.format('%.0f', math.ceil(math.max(left, tonumber(ARGV[1])) / HOUR) * HOUR)
-- After this first write, a full Redis accepts the others.
redis.call('PEXPIRE', KEYS[1], ttl)
redis.call('SET', KEYS[1], wanted, 'PX', ttl)
redis.call('SET', KEYS[2], text, 'PX', ttl)
-- LFU would evict these keys before the values, which are read more often. Unlike reads, these calls are no keyspace hits.
for _ = 1, evicts == 'lfu' and TOUCHES or 0 do
  redis.call('SET', KEYS[1], wanted, 'NX')
  redis.call('SET', KEYS[2], text, 'NX')
end
return {generation, 0}
