# spec.memory.reservePercent: Invalid value: 90: spec.memory.reservePercent in body should be less than or equal to 50
apiVersion: redtier.io/v1alpha1
kind: ExternalRedis
metadata:
  name: legacy
  namespace: shop
spec:
  mode: Standalone
  endpoints: [{host: redis.example.com}]
  memory: {reservePercent: 90}
