-- Returns the generation of a cache, and repairs its keys. Writes only if a key is missing, outdated or about to expire.
-- KEYS 1 generation of the cache, 2 its copy
-- ARGV 1 ttl in ms, 2 the generation or placeholder that the caller knows, or 0, 3 "1" if the cache may be purged,
--      4 the last generation that the caller knows to come from cache_tags_generation.lua
-- Reply the generation; 0 or a placeholder if the cache was never purged
-- On a Redis that evicts, missing keys could have held a purge. A cache that was never purged therefore gets a placeholder, the
-- negated time. A caller that no longer finds its placeholder or any generation purges the cache.
-- Safe to repeat.
local RENEW_BELOW_MS = 12 * 3600000

local function evicts()
  local info = redis.pcall('INFO', 'memory')
  return type(info) == 'string' and not string.find(info, '\nmaxmemory:0\r', 1, true)
    and string.find(info, '\nmaxmemory_policy:[av]')
end

local stored, copy = redis.call('GET', KEYS[1]), redis.call('GET', KEYS[2])
local known, first, second = tonumber(ARGV[2]), stored and tonumber(stored), copy and tonumber(copy)
local of_tags = stored and string.sub(stored, 1, 1) == '0'
local found = math.max(first or second or 0, second or first or 0)
if of_tags then
  found = second or first == tonumber(ARGV[4]) and known or first
end
local generation = known > 0 and math.max(found, known) or found
local may_purge = ARGV[3] == '1'
if (found == 0 or found < 0 and known ~= 0 and known ~= found) and may_purge and evicts() then
  local time = redis.call('TIME')
  local now = time[1] * 1000000 + time[2]
  generation = known == 0 and -now or math.max(known + 1, now)
end
if generation == 0 then
  return 0
end

local text = string.format('%.0f', generation)
local wanted = of_tags and first > generation and stored or text
local left = redis.call('PTTL', KEYS[1])
if stored ~= wanted or copy ~= text or left < RENEW_BELOW_MS and may_purge and evicts() then
  local ttl = string.format('%.0f', math.max(left, tonumber(ARGV[1])))
  -- After this first write, a full Redis accepts the others.
  redis.call('PEXPIRE', KEYS[1], ttl)
  redis.call('SET', KEYS[1], wanted, 'PX', ttl)
  redis.call('SET', KEYS[2], text, 'PX', ttl)
end
return generation
