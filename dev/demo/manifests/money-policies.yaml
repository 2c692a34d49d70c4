# Sessions, points and notifications of the shop's users. Redis must not evict them (memory.policy: noeviction).
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: accounts
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  keyPrefix: "accounts:"
  caches:
    # Without Redis nobody is logged in, so nobody is taken for somebody else.
    sessions:
      ttl: 24h
      onlyCopy: true
      stampedeProtection: {mode: None}
    # Which names have an account: these are for who is logged in to it. Asked for by nearly every request, so each instance knows
    # them itself, and hears at once of a new account.
    account-names:
      ttl: 24h
      negativeTtl: 30s
      stampedeProtection: {mode: None}
      nearCache: {ttl: 10s}
  locks:
    points:
      lease: 10s
      maxWait: 5s
---
# Mails to all users. Two workloads share these queues and nothing else: the shop adds jobs, the mailer does them.
# Redis must keep them (persistence.mode: AppendOnly).
apiVersion: redtier.io/v1
kind: CachePolicy
metadata:
  name: mail
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs:
    - {group: apps, kind: Deployment, name: catalog}
    - {group: apps, kind: Deployment, name: mailer}
  keyPrefix: "mail:"
  queues:
    campaigns:
      workers: 1
      visibilityTimeout: 1m
    mails:
      workers: 5
      maxAttempts: 3
      backoff: {initial: 2s, factor: 2, max: 1m}
      # The mail provider's quota, for all workers together.
      rate: {limit: 2000, window: 1s}
---
apiVersion: redtier.io/v1
kind: RateLimitPolicy
metadata:
  name: accounts-limits
  namespace: shop
spec:
  clusterRef: {name: shop}
  targetRefs: [{group: apps, kind: Deployment, name: catalog}]
  limits:
    # Guessing passwords takes for ever.
    login:
      algorithm: TokenBucket
      rate: {limit: 10, window: 1m}
      key: [{from: ClientIp}]
      when: {paths: ["/api/v1/session", "/api/v1/accounts"], methods: [POST]}
    # Mails to all users and prices are for people inside: a limit of 0 lets nobody else pass.
    admin:
      algorithm: FixedWindow
      rate: {limit: 0, window: 1m}
      key: [{from: ClientIp}]
      when: {paths: ["/admin/**"], notClientCidrs: ["10.0.0.0/8", "127.0.0.0/8", "::1/128"]}
      response: {status: 403}
