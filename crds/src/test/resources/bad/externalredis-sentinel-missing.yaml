# spec.sentinel: Required value: Sentinel mode requires the name under which the sentinels monitor the primary; set sentinel: {primaryName: mymaster}
apiVersion: redtier.io/v1alpha1
kind: ExternalRedis
metadata:
  name: legacy
  namespace: shop
spec:
  mode: Sentinel
  endpoints: [{host: sentinel.example.com}]
