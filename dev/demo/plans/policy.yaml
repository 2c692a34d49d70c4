apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata: {name: api, namespace: shop}
spec:
  clusterRef: {name: shop}
  targetRefs: [{kind: Deployment, name: api}]
  # No request passes uncounted, so the scenario's counts are exact.
  defaults: {onRedisFailure: Deny}
  jwt:
    issuers:
      - issuer: https://login.example.com
        audiences: [api]
        jwksUrl: http://issuer.shop.svc:8080/jwks
    onInvalidToken: Reject
  limits:
    search:
      algorithm: FixedWindow
      rate: {limit: 3, window: 1h}
      key: [{from: Claim, name: sub}]
      when: {paths: [/search]}
      plans:
        from: Claim
        name: plan
        rates: [{name: free, limit: 5}, {name: pro, limit: 20}]
      overrides: [{subjects: [acme], limit: 1000000}]
    partners:
      algorithm: FixedWindow
      rate: {limit: 2, window: 1h}
      key: [{from: Claim, name: sub}]
      when: {paths: [/partners]}
      plans:
        from: Header
        name: X-Plan
        rates: [{name: pro, limit: 20}]
    tokens:
      algorithm: TokenBucket
      rate: {limit: 1000, window: 1h}
      key: [{from: Claim, name: sub}]
      when: {paths: [/chat]}
      responseCost: {header: X-Tokens-Used}
    exports:
      algorithm: Concurrency
      rate: {limit: 2}
      lease: 10s
      key: [{from: Claim, name: sub}]
      when: {paths: [/export]}
    feed:
      algorithm: FixedWindow
      rate: {limit: 600, window: 1h}
      key: [{from: Claim, name: sub}]
      when: {paths: [/feed]}
      reservation: {percent: 10}
    monthly:
      algorithm: CalendarWindow
      calendar: {period: Month, timeZone: Europe/Berlin}
      rate: {limit: 10}
      key: [{from: Claim, name: sub}]
      when: {methods: [GET], paths: [/report, "/projects/*/report"]}
