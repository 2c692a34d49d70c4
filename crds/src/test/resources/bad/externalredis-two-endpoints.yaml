# spec.endpoints: Invalid value: Standalone mode takes one endpoint, the primary; remove the other endpoints, or set the mode that the server uses: Sentinel or Cluster
apiVersion: redtier.io/v1alpha1
kind: ExternalRedis
metadata:
  name: legacy
  namespace: shop
spec:
  mode: Standalone
  endpoints: [{host: redis-0.example.com}, {host: redis-1.example.com}]
