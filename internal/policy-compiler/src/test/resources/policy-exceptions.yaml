# Where policy documents and properties differ from the CRDs. Most fields need no row. ./redtier crds reads this table.
#
#   fields    paths in an entry; * stands for the items of a list
#   schema    keywords that replace those of the CRD in policy-document.schema.json; null removes a keyword
#   wider     why the decoder accepts values that the CRD rejects, for PolicyContractTest
#   property  the description or Java type in the Quarkus mapping

# Released bounds and defaults
- fields: [caches/ttl, caches/negativeTtl, caches/staleIfError/freshFor, caches/staleIfError/retryAfter,
           caches/stampedeProtection/lease, caches/onRedisFailure/staleFor, limits/rate/window]
  wider: less than 100ms
- fields: [caches/storage/maxValueSize]
  wider: less than 64 bytes
- fields: [caches/ttlJitterPercent]
  wider: more than 50
  schema: {maximum: 100, default: 0}
- fields: [caches/stampedeProtection/beta]
  wider: no maximum
  schema: {maximum: null, exclusiveMinimum: 0, default: 1.0, description: "With Probabilistic, higher values reload earlier."}
- fields: [limits/rate/limit, limits/rate/burst, limits/rate/queueSize, limits/cost]
  wider: no maximum
  schema: {maximum: null}
- fields: [limits/plans/rates/*/limit, limits/plans/rates/*/burst, limits/plans/rates/*/queueSize,
           limits/overrides/*/limit, limits/overrides/*/burst, limits/overrides/*/queueSize]
  schema: {maximum: null}
- {fields: [caches/http/vary], schema: {default: []}}
- {fields: [caches], schema: {required: [cluster, keyPrefix, ttl]}}
- {fields: [locks], schema: {required: [cluster, keyPrefix, lease]}}
- {fields: [queues], schema: {required: [cluster, keyPrefix]}}
- {fields: [limits], schema: {required: [cluster, keyPrefix, rate, key]}}

# Fields that may be null
- fields: [caches/refreshAhead, caches/nearCache, caches/warmUp, caches/writeBehind, caches/http, caches/loadLimit,
           caches/staleIfError]
  schema: {type: [object, "null"]}
- {fields: [limits/rate/burst, limits/rate/queueSize], schema: {type: [integer, "null"]}}
- {fields: [limits/key/*/name], schema: {type: [string, "null"]}}
- {fields: [caches/negativeTtl], schema: {$ref: null, anyOf: [$ref: "#/$defs/duration", type: "null"]}}
- {fields: [caches/storage/compressAbove], schema: {$ref: null, anyOf: [$ref: "#/$defs/size", type: "null"]}}

# Formats of strings
- {fields: [caches/http/methods], schema: {contains: {const: GET}}}
- {fields: [caches/http/methods/*], schema: {type: null, enum: [GET, HEAD]}}
- {fields: [caches/http/paths/*, limits/when/paths/*, limits/when/notPaths/*], schema: {pattern: ^/}}
- {fields: [caches/http/vary/*, caches/http/identityHeaders/*, caches/http/neutralHeaders/*], schema: {pattern: "^[A-Za-z0-9!#$%&'*+.^_`|~-]{1,64}$"}}
- {fields: [caches/http/ignoreQueryParameters/*], schema: {minLength: 1, pattern: "^[A-Za-z0-9_.~%:$-]*[*]?$"}}
- {fields: [limits/when/methods/*], schema: {pattern: "^[A-Z]+$"}}
- {fields: [limits/when/clientCidrs/*, limits/when/notClientCidrs/*], schema: {pattern: "^[0-9a-fA-F.:]+(/[0-9]{1,3})?$"}}
- {fields: [limits/when/headers/*/name, limits/overrides/*/subjects/*], schema: {minLength: 1}}

# Fields that the operator adds
- fields: [caches/cluster, locks/cluster, queues/cluster, limits/cluster]
  schema: {minLength: 1, description: "The Redis to use, as the name of an entry in clusters."}
- fields: [caches/policy, locks/policy, queues/policy, limits/policy]
  schema: {default: "", description: "The policy that this entry comes from, as <namespace>/<name>."}
- fields: [caches/keyPrefix, locks/keyPrefix, queues/keyPrefix, limits/keyPrefix]
  schema: {pattern: '^[^{}*?\[\]\\\s]+$', description: Prefix of every Redis key.}
  property: {description: Prefix of the keys in Redis; by default derived from redtier.redis.key-prefix.}
- fields: [caches/suspended]
  schema:
    default: false
    description: Whether the cache is suspended, so that every read calls the loader.
  property: {description: Whether reads bypass the cache.}
- fields: [caches/overBudget]
  schema:
    description: Present while the namespace exceeds its memory budget. The cache then stores no new values, but still
      serves and invalidates cached values.
- fields: [caches/overBudget/maxValueSize]
  schema: {default: 1Mi, description: The storage.maxValueSize of the policy.}
- fields: [limits/mode]
  schema: {default: Enforce, description: "Enforce, or Shadow to count and report requests without rejecting them."}
- fields: [limits/onRedisFailure]
  schema:
    default: Allow
    description: "How requests are decided while Redis is unreachable: Allow, Deny or LocalShare. With LocalShare, each
      live instance allows its share of the limit."
- fields: [limits/jwt/issuers/*/jwks]
  schema: {description: "The public keys, as the JSON text of a key set. Set either jwksUrl or jwks."}

# Properties with their own syntax or meaning
- fields: [limits/key]
  property: {description: "Request attributes that identify a client, such as ClientIp or Header:X-User-Id. Required."}
- {fields: [limits/when/paths], property: {description: "Paths that the limit applies to, such as /api/**."}}
- {fields: [limits/when/headers], property: {description: "Headers that a request must have, as name or name:value."}}
- {fields: [limits/when/clientCidrs], property: {description: Networks that the limit applies to.}}
- {fields: [limits/when/statuses], property: {description: Response statuses that count. Other responses are refunded.}}
- fields: [limits/plans/from]
  property: {description: "Where the plan of a request comes from: Header, which is read only from trusted proxies."}
- {fields: [limits/plans/name], property: {description: The header that names the plan.}}
- {fields: [limits/plans/rates], property: {description: "Plans as name:limit, such as free:100,pro:1000."}}
- {fields: [limits/overrides], property: {description: "Overrides as subject:plan or subject::limit."}}
- fields: [limits/reservation/percent]
  property:
    type: String
    description: "Enables reserved tokens for busy subjects: the largest batch, in percent of what a subject has left."
- {fields: [caches/strategy], property: {description: "Caching strategy: CacheAside, WriteThrough, RefreshAhead or WriteBehind."}}
- {fields: [caches/nearCache/enabled], property: {description: Whether values are also kept in this process.}}
- {fields: [caches/warmUp/enabled], property: {description: Whether warmUp of the library loads values.}}
- {fields: [caches/tags/enabled], property: {description: Whether values can carry tags.}}
- {fields: [locks/minReplicasAcked], property: {description: How many replicas must confirm the lock.}}
- {fields: [queues/paused], property: {description: Whether workers start no jobs.}}
