# An API with a free and a paid plan: a monthly quota, a limit on parallel requests, and a budget of tokens.
# Needs: namespace shop, RedisCluster ledger (rediscluster-persistent.yaml), Deployment storefront with the library.
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: api-plans
  namespace: shop
spec:
  clusterRef:
    name: ledger
  targetRefs:
  - kind: Deployment
    name: storefront
  limits:
    monthly:
      algorithm: CalendarWindow
      calendar:
        period: Month
        timeZone: Europe/Berlin
      rate:
        limit: 1000
      key:
      - from: Header
        name: X-Customer
      plans:
        from: Header
        name: X-Plan
        rates:
        - name: pro
          limit: 100000
      overrides:
      - subjects: [acme, globex]
        limit: 5000000
    parallel:
      algorithm: Concurrency
      rate:
        limit: 5
      key:
      - from: Header
        name: X-Customer
    tokens:
      algorithm: TokenBucket
      rate:
        limit: 20000
        window: 1m
      key:
      - from: Header
        name: X-Customer
      responseCost:
        header: X-Tokens-Used
