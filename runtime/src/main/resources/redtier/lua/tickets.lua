-- Issues, redeems or revokes the tickets of one request. A ticket tells an app that a gateway has counted the request for a
-- limit. Its receipt tells the app how to refund that count.
-- KEYS two per limit: the ticket and the receipt
-- ARGV[1] the lifetime in ms to issue the tickets, 0 to redeem them, or -1 to redeem them whatever their subject
-- ARGV then two per limit: the subject, and the receipt to issue, which may be empty
-- Reply one string per limit: "1" issued, or "1" and the receipt if redeemed | "2" for another subject | "0" no ticket
-- A receipt is returned only with its ticket: without the ticket, the request may have been served.
-- luacheck: read globals write_with_margin
local mode, results = ARGV[1], {}
for i = 1, #KEYS, 2 do
  local result = '1'
  if mode ~= '0' and mode ~= '-1' then
    write_with_margin('SET', KEYS[i], ARGV[i + 1], 'PX', mode)
    if ARGV[i + 2] ~= '' then
      redis.call('SET', KEYS[i + 1], ARGV[i + 2], 'PX', mode)
    end
  else
    local subject = redis.call('GET', KEYS[i])
    if not subject then
      result = '0'
    elseif mode == '0' and subject ~= ARGV[i + 1] then
      result = '2'
    else
      result = '1' .. (redis.call('GET', KEYS[i + 1]) or '')
      redis.call('DEL', KEYS[i], KEYS[i + 1])
    end
  end
  results[#results + 1] = result
end
return results
