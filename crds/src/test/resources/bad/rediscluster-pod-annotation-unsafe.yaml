# spec.podTemplate.metadata.annotations: Invalid value: container.apparmor.security.beta.kubernetes.io/redis is reserved for Redtier or would weaken pod security; remove it
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Standalone
  version: '7.2'
  memory:
    maxMemory: 256Mi
  podTemplate:
    metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/redis: unconfined}}
