# spec.caches[products].tags.forwardHeaders: Invalid value: tags.forwardHeaders applies only to a cache of HTTP responses; remove it, or set http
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
    products:
      tags: {forwardHeaders: true}
