# spec.caches[pages].http.methods: Invalid value: only GET and HEAD can be served from a cache; set methods: [GET] or [GET, HEAD]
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
    pages: {http: {methods: [GET, POST], paths: ["/"]}}
