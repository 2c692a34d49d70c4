-- Marks the token of a gateway probe as used.
-- KEYS 1 the token's marker
-- ARGV 1 the marker's lifetime in ms
-- Reply 1 this is the token's first use | 0 otherwise
-- luacheck: read globals write_with_margin
if write_with_margin('SET', KEYS[1], '1', 'NX', 'PX', ARGV[1]) then
  return 1
end
return 0
