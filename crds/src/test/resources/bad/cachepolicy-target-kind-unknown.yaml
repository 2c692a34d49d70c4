# spec.targetRefs[0].kind: Invalid value: a policy cannot select a Job of group apps; set kind: Deployment, StatefulSet or DaemonSet, or set the group of that kind and a pod selector
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Job
    name: catalog
  keyPrefix: 'catalog:'
  caches:
    products:
      ttl: 1h
