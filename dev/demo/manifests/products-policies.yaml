# What people do with products: look for them, view and like them, buy them.
apiVersion: redtier.io/v1
kind: CachePolicy
metadata: {name: products, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  keyPrefix: "products:"
  caches:
    # Which products a search finds; short, since anybody may search for anything.
    searches: {ttl: 1m, tags: {enabled: true}}
    # Counted in Redis, written to the database every five seconds.
    views: {strategy: WriteBehind, ttl: 1h}
  locks:
    # Of all who find no copy of a stock, one makes it, and the others wait for that.
    stock: {lease: 10s, maxWait: 2s}
