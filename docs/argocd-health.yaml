# Health checks for all Redtier kinds, as a patch for the ConfigMap argocd-cm. See platforms.md.
data:
  resource.customizations.health.redtier.io_RedisCluster: &check |
    local function health(status, message)
      return {status = status, message = message}
    end

    if obj.status == nil or obj.status.conditions == nil then
      return health("Progressing", "Waiting for the Redtier operator")
    end

    local conditions = {}
    for _, condition in ipairs(obj.status.conditions) do
      conditions[condition.type] = condition
    end
    local function is(name, status)
      return conditions[name] ~= nil and conditions[name].status == status
    end
    local function from(name, status)
      return health(status, conditions[name].message)
    end

    -- A RedisBackup runs once, so its status does not follow later generations.
    local observed = obj.status.observedGeneration
    if observed ~= nil and observed ~= obj.metadata.generation then
      return health("Progressing", "Waiting for the Redtier operator to observe the change")
    end

    if obj.status.phase == "Paused" then
      return health("Suspended", "spec.paused is set")
    elseif is("Stalled", "True") then
      return from("Stalled", "Degraded")
    elseif obj.spec ~= nil and obj.spec.suspend == true and is("Suspended", "True") then
      return from("Suspended", "Suspended")
    elseif obj.status.phase == "Unavailable" and is("Ready", "False") then
      return from("Ready", "Degraded")
    elseif obj.status.phase == "Degraded" and is("Degraded", "True") then
      return from("Degraded", "Degraded")
    elseif is("Reconciling", "True") then
      return from("Reconciling", "Progressing")
    end

    -- This list is generated from the catalog of conditions.
    local degrading = {{"Degraded", "True"}, {"NotIntercepted", "True"}}
    for _, bad in ipairs(degrading) do
      if is(bad[1], bad[2]) then
        return from(bad[1], "Degraded")
      end
    end

    local main = ({RedisCluster = "Ready", ExternalRedis = "Ready", RedisBackup = "Verified"})[obj.kind] or "Enforced"
    if conditions[main] == nil then
      return health("Progressing", "Waiting for the Redtier operator")
    elseif is(main, "True") then
      return from(main, "Healthy")
    elseif main == "Enforced" and is(main, "Unknown") then
      -- No instance is running, which the health of the workload shows.
      return from(main, "Healthy")
    elseif is(main, "Unknown") or obj.status.phase == "Pending" or obj.status.phase == "Progressing" then
      return from(main, "Progressing")
    end
    return from(main, "Degraded")
  resource.customizations.health.redtier.io_RedisBackup: *check
  resource.customizations.health.redtier.io_ExternalRedis: *check
  resource.customizations.health.redtier.io_CachePolicy: *check
  resource.customizations.health.redtier.io_RateLimitPolicy: *check
