# Policies on a Redis that is managed outside Redtier, such as ElastiCache or another Helm chart. Each app gets a
# dedicated ACL user.
# Needs: namespace legacy, a Redis at redis.legacy.svc, Deployment billing with the library or a sidecar, and the password:
#   kubectl create secret generic redis-login -n legacy --from-literal=password=<password>
#   kubectl label secret redis-login -n legacy redtier.io/use=allowed
apiVersion: redtier.io/v1
kind: ExternalRedis
metadata:
  name: legacy
  namespace: legacy
spec:
  mode: Standalone
  endpoints: [{host: redis.legacy.svc}]
  auth: {secretRef: {name: redis-login}}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: billing
  namespace: legacy
spec:
  clusterRef: {kind: ExternalRedis, name: legacy}
  targetRefs: [{kind: Deployment, name: billing}]
  limits:
    per-user:
      algorithm: TokenBucket
      rate: {limit: 100, window: 1m}
      key: [{from: Header, name: X-User-Id}]
