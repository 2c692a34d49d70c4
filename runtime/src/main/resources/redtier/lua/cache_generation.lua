-- Invalidates all values of a cache: those of an earlier generation count as absent from now on. Or notes a generation
-- again where it was lost.
-- KEYS 1 generation of the cache, 2 a copy of it, since either may be evicted
-- ARGV 1 ttl in ms, longer than that of any value, 2 channel or "" to tell nobody, 3 start of the message, 4 generation to
--      note, "" to start a new one
-- Reply the generation: a new one is the server's time in microseconds, and larger than the one before where the clock
-- stepped back, so that generations go on growing even where the key was lost.
-- If the server refuses the message, the reply is as UnsentMessages describes.
local generation = math.max(tonumber(redis.call('GET', KEYS[1]) or '0'), tonumber(redis.call('GET', KEYS[2]) or '0'))
if ARGV[4] == '' then
  local time = redis.call('TIME')
  generation = math.max(generation + 1, time[1] * 1000000 + time[2])
else
  generation = math.max(generation, tonumber(ARGV[4]))
end
local text = string.format('%.0f', generation)
-- At maxmemory, Redis rejects only the first write of a script, and only if that command can need memory.
redis.call('PEXPIRE', KEYS[1], ARGV[1])
redis.call('SET', KEYS[1], text, 'PX', ARGV[1])
redis.call('SET', KEYS[2], text, 'PX', ARGV[1])
if ARGV[2] ~= '' and type(redis.pcall('PUBLISH', ARGV[2], ARGV[3] .. text)) == 'table' then
  return {'@unsent', generation, ARGV[2], ARGV[3] .. text}
end
return generation
