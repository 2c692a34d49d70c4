-- Precedes queue_batch and queue_leave. Maintains the field `idle` of the meta hash, which lists instances with a free worker as
-- '<name>:<running jobs>:<expiry in ms>', the least busy first. The first two are the listeners: only they react to new and due
-- jobs. The others stand by. The list affects only latency, because every idle instance also polls once a second.
-- `running` is nil if the caller has no free worker. Returns whether the caller stands by.
local function queue_idle(meta, name, running, now)
  local listeners, longest, lifetime, renewal = 2, 16, 5000, 2500
  local stored = redis.call('HGET', meta, 'idle') or ''
  local list, listening, before, own = {}, {}, 0, nil

  -- Equally busy instances keep their order, so that the listeners rarely change.
  local function insert(instance, jobs, expiry)
    local place = #list + 1
    while place > 1 and list[place - 1].jobs > jobs do
      place = place - 1
    end
    table.insert(list, place, {name = instance, jobs = jobs, text = instance .. ':' .. jobs .. ':' .. expiry})
  end

  local renewed = string.format('%.0f', now + lifetime)
  for instance, jobs, expiry in string.gmatch(stored, '([^ :]+):(%d+):(%d+)') do
    before = before + 1
    listening[instance] = before <= listeners
    if instance ~= name and tonumber(expiry) > now then
      insert(instance, tonumber(jobs), expiry)
    elseif instance == name and running then
      own = true
      insert(name, running, tonumber(expiry) - now > renewal and expiry or renewed)
    end
  end
  if running and not own then
    insert(name, running, renewed)
  end

  -- An ACL rule that denies these channels must not fail the claim.
  local channel, texts, stands_by = string.sub(meta, 1, -#':meta' - 1) .. ':wake', {}, running ~= nil
  for i = 1, math.min(#list, longest) do
    texts[i] = list[i].text
    if i <= listeners and list[i].name == name then
      stands_by = false
    elseif i <= listeners and not listening[list[i].name] then
      redis.pcall('PUBLISH', channel .. ':' .. list[i].name, 'work')
    end
  end
  if #list < listeners and #list < before then
    -- Wakes the instances for which the list had no room.
    redis.pcall('PUBLISH', channel, 'work')
  end
  local text = table.concat(texts, ' ')
  if text ~= stored then
    redis.call('HSET', meta, 'idle', text)
  end
  return stands_by
end
