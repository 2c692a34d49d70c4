# spec.persistence.size: Invalid value: 0: use a size of at least 1Mi, such as 512Mi or 2Gi; a number without a unit means bytes, and m means a thousandth
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Sentinel
  version: '7.2'
  replicas: 2
  memory:
    maxMemory: 256Mi
  persistence:
    mode: AppendOnly
    size: 0
