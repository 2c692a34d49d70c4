# spec.caches[pages].http: Invalid value: http caches responses, which the app never writes, so write strategies do not apply; set strategy: CacheAside or RefreshAhead, or remove http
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
    pages: {strategy: WriteThrough, http: {paths: ["/api"]}}
