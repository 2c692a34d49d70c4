# spec.access.allowedNamespaces.selector: Invalid value: selector is required with from: Selector and has no effect otherwise; set both or neither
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
  access:
    allowedNamespaces:
      selector:
        matchLabels:
          team: a
