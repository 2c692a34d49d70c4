-- Claims a tick of a scheduled method, unless another owner has claimed it.
-- KEYS 1 the claim
-- ARGV 1 owner (random), 2 how long the claim lasts in ms, 3 "1" replaces the claim of another owner
-- Reply 1 claimed | 0 another owner has the tick
-- Safe to repeat: an owner that asks again renews its claim.
-- luacheck: read globals write_with_margin
local owner = redis.call('GET', KEYS[1])
if owner and owner ~= ARGV[1] and ARGV[3] ~= '1' then
  return 0
end
if owner == ARGV[1] then
  -- Unlike SET, this works beyond the margin of a full Redis.
  redis.call('PEXPIRE', KEYS[1], ARGV[2])
else
  write_with_margin('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
end
return 1
