# spec.caches.products.storage.maxValueSize: Invalid value: "1 MB": spec.caches.products.storage.maxValueSize in body should match '^[0-9]+([.][0-9]+)?(Ki|Mi|Gi|Ti|k|M|G|T)?$'
# spec.caches[products].storage.maxValueSize: Invalid value: "1 MB": use a size of at least 64 bytes, such as "65536", 64Ki or 1Mi
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
  keyPrefix: 'catalog:'
  caches:
    products:
      ttl: 1h
      storage:
        maxValueSize: 1 MB
