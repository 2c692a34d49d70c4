apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: hello-cache, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: hello}]
  keyPrefix: "hello:"
  caches:
    pages:
      ttl: 1h
      http: {paths: ["/menu"]}
