-- Gives the newest values of keys that are still to be written.
-- KEYS 1 stream of changes, 2 hash of each key's newest change
-- ARGV 1 most bytes to give, 2 "1" gives the first value even if it is larger, 3.. keys
-- Reply for the first keys: the value | 0 there is none
local values, room = {}, tonumber(ARGV[1])
for i, id in ipairs(redis.call('HMGET', KEYS[2], unpack(ARGV, 3))) do
  local change = id and redis.call('XRANGE', KEYS[1], id, id)[1]
  room = room - (change and #change[2][4] or 0)
  if room < 0 and (i > 1 or ARGV[2] ~= '1') then
    break
  end
  values[i] = change and change[2][4] or 0
end
return values
