# Tests that name no file use policies.json instead, which takes precedence.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: catalog}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: catalog}]
  keyPrefix: "catalog:"
  caches:
    from-yaml: {ttl: 1h}
