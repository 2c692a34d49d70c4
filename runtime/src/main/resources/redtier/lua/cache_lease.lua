-- Answers a cache miss: gives the value if it has appeared meanwhile, else tries to take the right to rebuild it.
-- Source: lease tokens as in "Scaling Memcache at Facebook" (NSDI 2013), section 3.2.1.
-- KEYS 1 value, 2 lease
-- ARGV 1 owner (random, after "l"), 2 lease in ms, 3 "1" if one owner excludes others, "0" if the newest owner replaces
--      them, 4 "s" the value is a String | "h" a Hash, 5 generation: values of an earlier one count as absent, 6 most bytes
--      of a value to give, 7 only in a cache with tags: values from an earlier position of the tag log count as absent
-- Reply {1, value} value found, a Hash as a list of fields and values | {2} the caller rebuilds | {0, owner, ms left} another
--       caller rebuilds or writes, whose value is to be waited for | {3} the origin is being written: the caller may load, and
--       not store | {4, bytes} value found, but it is longer
-- Safe to repeat: an owner that asks again still has its lease.
local hash = string.sub(ARGV[4], 1, 1) == 'h'
-- The type may be followed by the first bytes of a stale value, which then counts as absent.
local stale = #ARGV[4] > 1 and string.sub(ARGV[4], 2)
-- A value of the other type was written under another policy. It is as good as absent: storing replaces it.
local head
if hash then
  head = redis.pcall('HGET', KEYS[1], '@redtier')
else
  head = redis.pcall('GET', KEYS[1])
end
if type(head) == 'string' and not (stale and string.sub(head, 1, #stale) == stale) then
  local generation = 0
  local stamp = string.byte(head)
  if (stamp == 1 or stamp == 2) and #head >= 21 then
    generation = struct.unpack('>d', head, 2)
  end
  if ARGV[7] then
    -- A value with tags has the generation -1 - g, and ends with its position and the number of its tags.
    local current = generation < 0 and struct.unpack('>d', head, #head - 9) >= tonumber(ARGV[7])
    generation = current and -1 - generation or -1
  end
  if generation >= tonumber(ARGV[5]) then
    local value, length = head, #head
    if hash then
      value, length = redis.call('HGETALL', KEYS[1]), 0
      for _, part in ipairs(value) do
        length = length + #part
      end
    end
    if length > tonumber(ARGV[6]) then
      return {4, length}
    end
    return {1, value}
  end
end
local owner = redis.call('GET', KEYS[2])
-- A shared lease (cache_join.lua) excludes nobody.
if owner and owner ~= ARGV[1] and string.sub(owner, 1, 2) ~= 'ls' then
  if ARGV[3] == '1' then
    return {0, owner, redis.call('PTTL', KEYS[2])}
  end
  -- Who writes excludes all who load. So does who can't be told from a writer: a library that puts nothing before its name.
  if string.sub(owner, 1, 1) ~= 'l' then
    return {3}
  end
end
if owner == ARGV[1] then
  -- Unlike SET, this works on a full Redis.
  redis.call('PEXPIRE', KEYS[2], ARGV[2])
else
  if stale and type(head) == 'string' then
    -- After this first write, a full Redis accepts the lease for replacing a stale value.
    redis.call('DEL', KEYS[2])
  end
  redis.call('SET', KEYS[2], ARGV[1], 'PX', ARGV[2])
end
return {2}
