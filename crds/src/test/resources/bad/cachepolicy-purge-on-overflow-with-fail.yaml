# spec.caches[products].onRedisFailure.purgeOnOverflow: Invalid value: purgeOnOverflow has no effect with mode Fail; remove purgeOnOverflow, or set mode: Bypass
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
      onRedisFailure: {mode: Fail, purgeOnOverflow: true}
