# spec.endpoints[0].host: Invalid value: "redis://app:secret@redis.example.com": use only the host, such as redis.example.com; set the port in its own field, such as port: 6379
apiVersion: redtier.io/v1alpha1
kind: ExternalRedis
metadata:
  name: legacy
  namespace: shop
spec:
  mode: Standalone
  endpoints: [{host: "redis://app:secret@redis.example.com"}]
