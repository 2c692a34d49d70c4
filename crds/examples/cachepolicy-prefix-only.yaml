# Credentials for an app with an ordinary Redis client. The Secret deployment-carts-redtier-binding gets a user that can
# access only the keys and channels that start with carts:.
# Needs: namespace shop, RedisCluster shop (shop.yaml), Deployment carts that mounts the Secret.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: carts
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: carts}]
  keyPrefix: "carts:"
