# spec.caches[pages].http.vary: Invalid value: Accept Language is not a valid header name; use a name such as Accept-Language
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
    pages: {http: {paths: ["/api"], vary: ["Accept Language"]}}
