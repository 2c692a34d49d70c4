# spec.externalAccess.loadBalancerClass: Invalid value: loadBalancerClass applies only to type LoadBalancer; remove it
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata: {name: shop, namespace: shop}
spec:
  mode: Sentinel
  replicas: 2
  version: '7.2'
  memory: {maxMemory: 256Mi}
  externalAccess: {type: NodePort, loadBalancerClass: example.com/lb}
