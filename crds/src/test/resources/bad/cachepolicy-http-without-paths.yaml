# spec.caches[pages].http.paths: Required value: set for example paths: ["/products/**"]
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
    pages: {http: {}}
