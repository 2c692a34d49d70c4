# spec.caches[pages].http.paths: Invalid value: api/products does not start with /; use an absolute path, such as /api/products/*
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: hello
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: hello}]
  keyPrefix: "hello:"
  caches:
    pages: {http: {paths: ["api/products"]}}
