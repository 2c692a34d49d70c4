# spec.caches[pages].storage.format: Invalid value: http caches whole responses, which cannot be stored as a Hash; set storage: {format: Json}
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
    pages: {storage: {format: Hash}, http: {paths: ["/api"]}}
