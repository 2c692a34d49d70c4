-- Issues or redeems the tickets of one request. A ticket tells an app that a gateway has counted the request for a limit.
-- KEYS one ticket per limit
-- ARGV 1 the lifetime in ms to issue the tickets, or 0 to redeem them; then the subject for each ticket
-- Reply one character per ticket: 1 issued, or redeemed for that subject | 0 otherwise
local results = {}
for i = 1, #KEYS do
  results[i] = '1'
  if ARGV[1] ~= '0' then
    redis.call('SET', KEYS[i], ARGV[i + 1], 'PX', ARGV[1])
  elseif redis.call('GET', KEYS[i]) == ARGV[i + 1] then
    redis.call('DEL', KEYS[i])
  else
    results[i] = '0'
  end
end
return table.concat(results)
