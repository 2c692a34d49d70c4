# Feeds, the leaderboard and who was here. Most of it are sorted sets, bitmaps and HyperLogLogs, which need a key prefix only.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: community, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  keyPrefix: "community:"
  caches:
    posts: {ttl: 1h}
    # For each user the authors whose posts are looked up when the user reads.
    popular-authors: {ttl: 10m}
    visitor-numbers: {ttl: 24h}
