# spec.caches[products].stampedeProtection.maxWait: Invalid value: maxWait 2s is longer than lease 1s; the lock is never held that long, so set maxWait to at most 1s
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
      stampedeProtection:
        lease: 1s
        maxWait: 2s
