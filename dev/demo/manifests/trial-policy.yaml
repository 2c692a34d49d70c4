# For both apps, whatever they are written in: who is on trial has 5 requests an hour in all.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: trial, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs:
    - {group: apps, kind: Deployment, name: hello}
    - {group: apps, kind: Deployment, name: catalog}
  limits:
    trial:
      algorithm: FixedWindow
      rate: {limit: 5, window: 1h}
      key: [{from: Header, name: X-User-Id}]
      when: {headers: [{name: X-Plan, value: trial}]}
