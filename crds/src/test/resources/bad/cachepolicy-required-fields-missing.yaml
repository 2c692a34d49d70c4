# spec.clusterRef: Required value: set clusterRef: {name: shop}, with the name of your RedisCluster
# spec.keyPrefix: Required value: set for example keyPrefix: "catalog:"
# spec.targetRefs: Required value: set targetRefs: [{kind: Deployment, name: web}], with the name of your workload
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  caches:
    products:
      ttl: 1h
