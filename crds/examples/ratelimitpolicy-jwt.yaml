# Limits by verified identity: each user by the token's subject, and partners by a hashed API key.
# Needs: namespace shop, RedisCluster cache (rediscluster-sentinel.yaml), Deployment storefront with the library.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: storefront-identity
  namespace: shop
spec:
  clusterRef: {name: cache}
  targetRefs: [{kind: Deployment, name: storefront}]
  jwt:
    issuers:
      - issuer: https://login.example.com
        audiences: [shop-api]
        jwksUrl: https://login.example.com/.well-known/jwks.json
  limits:
    per-subject:
      algorithm: TokenBucket
      rate: {limit: 100, window: 1m}
      key:
        - {from: Claim, name: sub}
      when:
        paths: ["/api/**"]
    per-api-key:
      algorithm: TokenBucket
      rate: {limit: 1000, window: 1m}
      key:
        - {from: Header, name: X-API-Key, secret: true}
      when:
        paths: ["/partners/**"]
