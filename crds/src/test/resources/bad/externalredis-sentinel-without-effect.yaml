# spec.sentinel: Invalid value: sentinel applies only to Sentinel mode; remove it, or set mode: Sentinel and list the sentinels' addresses in endpoints
apiVersion: redtier.io/v1alpha1
kind: ExternalRedis
metadata:
  name: legacy
  namespace: shop
spec:
  mode: Cluster
  endpoints: [{host: redis.example.com}]
  sentinel: {primaryName: mymaster}
