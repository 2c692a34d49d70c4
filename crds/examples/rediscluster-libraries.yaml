# ACL users for libraries that choose their own key and channel names, with the commands that each library sends. See
# docs/clients.md.
# Needs: namespace shop, and for each user a password Secret with the opt-in label:
#   kubectl create secret generic bullmq-redis -n shop --from-literal=password=<password>
#   kubectl create secret generic celery-redis -n shop --from-literal=password=<password>
#   kubectl create secret generic redisson-redis -n shop --from-literal=password=<password>
#   kubectl label secret bullmq-redis celery-redis redisson-redis -n shop redtier.io/use=allowed
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: jobs
  namespace: shop
spec:
  mode: Sentinel
  version: "8.8"
  replicas: 2
  memory:
    maxMemory: 256Mi
    policy: noeviction                 # jobs must not be evicted
  auth:
    users:
    - name: bullmq
      passwordSecretRef: {name: bullmq-redis}
      keys: ["bull:*"]                 # must match the prefix option of the queues
      commands: ["+ping", "+info", "+client|setname", "+quit", "+multi", "+exec", "+eval", "+evalsha",
        "+get", "+set", "+incr", "+del", "+exists", "+pexpire", "+pttl", "+type", "+rename",
        "+hget", "+hset", "+hdel", "+hexists", "+hgetall", "+hincrby", "+hlen", "+hmget", "+hmset",
        "+lindex", "+llen", "+lpop", "+lpos", "+lpush", "+lrange", "+lrem", "+lset", "+ltrim", "+rpop", "+rpoplpush", "+rpush",
        "+sadd", "+scard", "+sismember", "+smembers", "+srem",
        "+bzpopmin", "+zadd", "+zcard", "+zcount", "+zpopmin", "+zrange", "+zrangebyscore", "+zrem", "+zremrangebyrank",
        "+zremrangebyscore", "+zrevrange", "+zrevrangebyscore", "+zscore",
        "+xadd", "+xread", "+xtrim"]
    - name: celery                     # as broker and as result backend, in database 0
      passwordSecretRef: {name: celery-redis}
      keys: ["celery*", "unacked*", "_kombu.binding.*", "*.celery.pidbox*", "chord-unlock-*"]   # add your own queues
      channels: ["celery-task-meta-*", "celery-taskset-meta-*", "/0.celery.pidbox", "/0.celeryev/*", "/0.celeryev/worker.*"]
      commands: ["+ping", "+select", "+client|setname", "+multi", "+exec", "+discard", "+watch", "+unwatch",
        "+eval", "+evalsha", "+script|load",
        "+get", "+mget", "+set", "+setex", "+incr", "+del", "+exists", "+expire",
        "+hget", "+hset", "+hdel", "+llen", "+lpush", "+lrange", "+rpush", "+rpop", "+brpop", "+sadd", "+srem", "+smembers",
        "+zadd", "+zrem", "+zcount", "+zrange", "+zrevrangebyscore",
        "+publish", "+subscribe", "+unsubscribe", "+psubscribe", "+punsubscribe"]
    - name: redisson                   # for objects whose names start with shop:
      passwordSecretRef: {name: redisson-redis}
      keys: ["shop:*", "{shop:*", "redisson_*{shop:*"]
      channels: ["shop:*", "{shop:*", "redisson_*{shop:*"]
      commands: ["+@string", "+@hash", "+@list", "+@set", "+@sortedset", "+@stream", "+@bitmap", "+@hyperloglog", "+@geo",
        "+@transaction", "+@connection", "-@dangerous", "-client|tracking",
        "+del", "+exists", "+expire", "+pexpire", "+pexpireat", "+persist", "+pttl", "+ttl", "+type", "+unlink", "+rename",
        "+eval", "+evalsha", "+script|load", "+script|exists", "+info", "+wait",
        "+publish", "+spublish", "+subscribe", "+unsubscribe", "+psubscribe", "+punsubscribe", "+ssubscribe", "+sunsubscribe"]
