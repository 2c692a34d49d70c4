# spec.limits[per-user].calendar: Invalid value: calendar and algorithm: CalendarWindow belong together; set both, for example with calendar: {period: Month}
apiVersion: redtier.io/v1alpha1
kind: RateLimitPolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
  limits:
    per-user:
      algorithm: CalendarWindow
      rate:
        limit: 100
      key:
      - from: Header
        name: X-User-Id
