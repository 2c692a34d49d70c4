-- Invalidates the values that were stored without tags. An instance would otherwise serve them until it loads the policy that
-- enables tags, and again after tags are disabled. The script writes a new generation with a leading zero. Readers whose
-- policy has tags recognize the zero, and take the generation from the copy instead.
-- KEYS 1 generation of the cache, 2 its copy
-- ARGV 1 ttl in ms, longer than that of any value, 2 channel or "" to tell nobody, 3 start of the message
-- Reply 1
-- Safe to repeat.
-- If the server refuses the message, the reply is as UnsentMessages describes.
local stored, copy = redis.call('GET', KEYS[1]) or '0', redis.call('GET', KEYS[2])
local actual = tonumber(copy or '0')
if not copy or string.sub(stored, 1, 1) ~= '0' then
  actual = math.max(actual, tonumber(stored))
end
local time = redis.call('TIME')
local text = '0' .. string.format('%.0f', math.max(tonumber(stored) + 1, actual + 1, time[1] * 1000000 + time[2]))
local ttl = string.format('%.0f', math.max(tonumber(ARGV[1]), redis.call('PTTL', KEYS[1])))
-- At maxmemory, Redis rejects only the first write of a script, and only if that command can need memory.
redis.call('PEXPIRE', KEYS[1], ttl)
redis.call('SET', KEYS[2], string.format('%.0f', actual), 'PX', ttl)
redis.call('SET', KEYS[1], text, 'PX', ttl)
if ARGV[2] ~= '' and type(redis.pcall('PUBLISH', ARGV[2], ARGV[3] .. text)) == 'table' then
  return {'@unsent', 1, ARGV[2], ARGV[3] .. text}
end
return 1
