openapi: 3.0.3
info:
  title: Redtier local API
  version: "1"
  description: |
    Locks, jobs, caches and rate limits for the app in the sidecar's pod. The guide is docs/local-api.md.
    Each request needs the header `Redtier-Api: 1`. If the sidecar has REDTIER_API_TOKEN, as in Compose, each request also
    needs that value as a bearer token. Errors are problem documents (RFC 9457).
servers:
  - url: http://127.0.0.1:15902
security:
  - apiHeader: []

paths:
  /v1/locks/{lock}/keys/{key}/leases:
    parameters:
      - $ref: "#/components/parameters/lock"
      - $ref: "#/components/parameters/key"
    post:
      operationId: acquireLock
      tags: [locks]
      summary: Acquires a lock for the policy's lease.
      parameters:
        - {name: wait, in: query, description: Whether to wait for up to the policy's maxWait., schema: {type: boolean, default: true}}
      responses:
        "201":
          description: The lock is held.
          content:
            application/json: {schema: {$ref: "#/components/schemas/LockLease"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/locks/{lock}/keys/{key}/leases/{lease}/renew:
    parameters:
      - $ref: "#/components/parameters/lock"
      - $ref: "#/components/parameters/key"
      - $ref: "#/components/parameters/lockLease"
    post:
      operationId: renewLock
      tags: [locks]
      summary: Restarts the lease of a lock. After status 503, the previous lease still applies.
      responses:
        "200":
          description: The lock is still held.
          content:
            application/json: {schema: {$ref: "#/components/schemas/LockLease"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/locks/{lock}/keys/{key}/leases/{lease}:
    parameters:
      - $ref: "#/components/parameters/lock"
      - $ref: "#/components/parameters/key"
      - $ref: "#/components/parameters/lockLease"
    delete:
      operationId: releaseLock
      tags: [locks]
      summary: Releases a lock. Status 409 means that the lock was lost before.
      responses:
        "204": {description: "The lock is released. While Redis is unavailable, the sidecar keeps retrying the release."}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/locks/{lock}/keys/{key}:
    parameters:
      - $ref: "#/components/parameters/lock"
      - $ref: "#/components/parameters/key"
    post:
      operationId: holdLock
      tags: [locks]
      summary: Acquires a lock, and holds it until the caller closes the connection.
      parameters:
        - {name: wait, in: query, description: Whether to wait for up to the policy's maxWait., schema: {type: boolean, default: true}}
      responses:
        "200":
          description: >-
            The lock is held. One line follows immediately, and then one per second. The response ends only when the lock is
            lost, so read it as a stream.
          headers:
            Redtier-Fencing-Token: {description: Present if the policy sets fencing., schema: {type: integer, format: int64}}
          content:
            application/x-ndjson: {schema: {$ref: "#/components/schemas/LockState"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/caches/{cache}/keys/{key}:
    parameters:
      - $ref: "#/components/parameters/cache"
      - $ref: "#/components/parameters/key"
    get:
      operationId: readValue
      tags: [caches]
      summary: Returns the cached value, or a lease to load it. Waits while another caller loads it.
      parameters:
        - {name: lease, in: query, description: "With false, a miss neither waits nor takes a lease.", schema: {type: boolean, default: true}}
        - {name: refresh, in: query, description: "With true, a hit has a lease if the policy wants the value reloaded early.", schema: {type: boolean, default: false}}
      responses:
        "200":
          description: The outcome of the read.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Read"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}
    put:
      operationId: writeValue
      tags: [caches]
      summary: Stores a value. JSON null stores that the value does not exist, if the policy has a negativeTtl.
      description: While Redis is at maxmemory, a call without a lease gets status 503. It removes the old value, unless the cache has onRedisFailure.mode Fail or the strategy WriteBehind.
      parameters:
        - {name: lease, in: query, description: "The lease of a read, which this call ends. Without a lease, the value replaces any other.", schema: {type: string}}
        - {name: ttl, in: query, description: "A TTL below the policy's, such as 30s.", schema: {type: string}}
        - {name: tag, in: query, description: The value's tags., style: form, explode: true, schema: {type: array, items: {type: string}}}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Json"}}
      responses:
        "200":
          description: The write has ended.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Written"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "409": {$ref: "#/components/responses/Conflict"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: invalidateValue
      tags: [caches]
      summary: Invalidates a value. A load in progress does not store its result.
      responses:
        "202": {$ref: "#/components/responses/Pending"}
        "204": {description: The value is invalidated.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/caches/{cache}/keys/{key}/leases/{lease}:
    parameters:
      - $ref: "#/components/parameters/cache"
      - $ref: "#/components/parameters/key"
      - {name: lease, in: path, required: true, description: The lease of a read., schema: {type: string}}
    delete:
      operationId: releaseLease
      tags: [caches]
      summary: Ends a lease without a value, so that another caller may load it.
      parameters:
        - {name: failed, in: query, description: "Whether the load has failed. Callers that have shared two failed loads get status 503.", schema: {type: boolean, default: false}}
        - {name: remove, in: query, description: "Whether the origin has given an answer that is not cached, such as a denied access. Removes the stale value, and overrides failed.", schema: {type: boolean, default: false}}
      responses:
        "200":
          description: The load has failed, and staleIfError allows the stored value.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Read"}}
        "204": {description: The lease has ended.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/caches/{cache}/bulk/get:
    parameters:
      - $ref: "#/components/parameters/cache"
    post:
      operationId: readValues
      tags: [caches]
      summary: Returns the cached values of up to 10,000 keys, with a body of at most 4 MiB. Neither waits for loads nor gives leases.
      description: >-
        A response holds up to 1 MiB of values, or one larger value. Each call answers at least one key, or gets status 413 with the
        key whose value exceeds the sidecar's memory. While Redis is unavailable, the keys are misses or stale; with
        onRedisFailure.mode Fail, the call gets status 503.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Keys"}}
      responses:
        "200":
          description: The values that were found.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ReadValues"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/caches/{cache}/bulk/put:
    parameters:
      - $ref: "#/components/parameters/cache"
    post:
      operationId: writeValues
      tags: [caches]
      summary: Stores up to 10,000 values, with a body of at most 4 MiB, as writeValue does without a lease.
      description: >-
        An invalid or too large body changes nothing. A value above storage.maxValueSize is skipped, and its old value is removed. If
        the cache has onRedisFailure.mode Fail or the strategy WriteBehind, the call then gets status 413 after it has stored the
        other values. The call is not atomic, so some values may be stored after status 503.
      parameters:
        - {name: ttl, in: query, description: "A TTL below the policy's, such as 30s.", schema: {type: string}}
        - {name: tag, in: query, description: The tags of each value., style: form, explode: true, schema: {type: array, items: {type: string}}}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Values"}}
      responses:
        "200":
          description: The writes have ended.
          content:
            application/json: {schema: {$ref: "#/components/schemas/WrittenValues"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/caches/{cache}/bulk/invalidate:
    parameters:
      - $ref: "#/components/parameters/cache"
    post:
      operationId: invalidateValues
      tags: [caches]
      summary: Invalidates the values of up to 10,000 keys, with a body of at most 4 MiB. Loads in progress do not store their results.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Keys"}}
      responses:
        "202": {$ref: "#/components/responses/Pending"}
        "204": {description: The values are invalidated.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/caches/{cache}/purge:
    parameters:
      - $ref: "#/components/parameters/cache"
    post:
      operationId: purgeCache
      tags: [caches]
      summary: Invalidates all values, or all HTTP responses, of a cache.
      responses:
        "202": {$ref: "#/components/responses/Pending"}
        "204": {description: The cache is purged.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/tags/invalidate:
    post:
      operationId: invalidateTags
      tags: [caches]
      summary: Invalidates the values and HTTP responses with any of these tags, in all caches of the workload.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Tags"}}
      responses:
        "202": {$ref: "#/components/responses/Pending"}
        "204": {description: The tags are invalidated.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/limits/{limit}/check:
    parameters:
      - {name: limit, in: path, required: true, description: The limit's name in a RateLimitPolicy., schema: {type: string}}
    post:
      operationId: checkLimit
      tags: [limits]
      summary: Counts a cost for a subject, if the limit allows it.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Check"}}
      responses:
        "200":
          description: The decision, also if it is a rejection.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Decision"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}:
    parameters:
      - $ref: "#/components/parameters/queue"
    get:
      operationId: getQueue
      tags: [jobs]
      summary: Returns the number of jobs in each state.
      responses:
        "200":
          description: The queue's statistics.
          content:
            application/json: {schema: {$ref: "#/components/schemas/QueueStats"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/jobs:
    parameters:
      - $ref: "#/components/parameters/queue"
    post:
      operationId: addJob
      tags: [jobs]
      summary: Adds a job. The body is its payload, at most 1 MiB and not null.
      parameters:
        - {name: id, in: query, description: "An idempotency key. Default: a random ID.", schema: {type: string, minLength: 1, maxLength: 256}}
        - {name: delay, in: query, description: "How long the job waits before its first attempt, such as 30s or 24h.", schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Json"}}
      responses:
        "200":
          description: The queue already has a job with this ID, which is unchanged.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Added"}}
        "201":
          description: The job was added.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Added"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}
      callbacks:
        delivery:
          "/_redtier/jobs/{$request.path.queue}":
            post:
              summary: The sidecar of a pod with redtier.io/job-queues posts the job to its app, with a bearer token.
              security:
                - jobToken: []
              requestBody:
                required: true
                content:
                  application/json: {schema: {$ref: "#/components/schemas/Delivery"}}
              responses:
                2XX:
                  description: Completes the job. A JSON body of up to 64 KiB is its result.
                  content:
                    application/json: {schema: {$ref: "#/components/schemas/Json"}}
                default:
                  description: Fails the attempt, unless a header says otherwise, the app is starting, or the pod terminates.
                  headers:
                    Retry-After: {description: "With status 429 or 503, delays the job without using an attempt. Seconds, or an HTTP date.", schema: {type: string}}
                    Redtier-Retry: {description: "With false, the job becomes a dead letter immediately.", schema: {type: boolean}}

  /v1/queues/{queue}/bulk:
    parameters:
      - $ref: "#/components/parameters/queue"
    post:
      operationId: addJobs
      tags: [jobs]
      summary: Adds up to 1000 jobs, with a body of at most 2 MiB. If one job is invalid, none is added.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/NewJobs"}}
      responses:
        "200":
          description: "The outcome for each job, in the order of the request."
          content:
            application/json: {schema: {$ref: "#/components/schemas/AddedJobs"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "408": {$ref: "#/components/responses/Timeout"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/jobs/{id}:
    parameters:
      - $ref: "#/components/parameters/queue"
      - $ref: "#/components/parameters/id"
    get:
      operationId: getJob
      tags: [jobs]
      summary: Returns the state of a job.
      responses:
        "200":
          description: The job.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Job"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}
    delete:
      operationId: cancelJob
      tags: [jobs]
      summary: Deletes a job that is waiting or delayed.
      responses:
        "204": {description: "The job is deleted, and its ID is free again."}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/jobs/{id}/progress:
    parameters:
      - $ref: "#/components/parameters/queue"
      - $ref: "#/components/parameters/id"
    post:
      operationId: reportProgress
      tags: [jobs]
      summary: Restarts the timeout of a job that is being delivered to this pod.
      description: >-
        The sidecar sends the job's heartbeat while the delivery's connection is open. Only a job that runs longer than the queue's
        timeout needs this call. The default timeout is 10 minutes or five times the visibilityTimeout, whichever is longer.
      parameters:
        - {name: percent, in: query, description: "The job's progress, for its state and a progress event.", schema: {type: integer, minimum: 0, maximum: 100}}
        - {name: attempt, in: query, description: "The attempt of the delivery. With it, the call fails if this pod already runs a later attempt.", schema: {type: integer, minimum: 1}}
      responses:
        "204": {description: The job still belongs to this pod.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/events:
    parameters:
      - $ref: "#/components/parameters/queue"
    get:
      operationId: streamEvents
      tags: [jobs]
      summary: Streams the events of the queue's jobs, from all workers.
      responses:
        "200":
          description: One event per line, until the caller closes the connection.
          content:
            application/x-ndjson: {schema: {$ref: "#/components/schemas/JobEvent"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/dead:
    parameters:
      - $ref: "#/components/parameters/queue"
    get:
      operationId: listDeadLetters
      tags: [jobs]
      summary: Lists the dead letters without their payloads, the newest first.
      parameters:
        - {name: skip, in: query, description: How many to leave out., schema: {type: integer, minimum: 0, default: 0}}
        - {name: count, in: query, description: How many to return., schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
      responses:
        "200":
          description: A page of dead letters.
          content:
            application/json: {schema: {$ref: "#/components/schemas/DeadLetters"}}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/dead/{id}:
    parameters:
      - $ref: "#/components/parameters/queue"
      - $ref: "#/components/parameters/id"
    delete:
      operationId: discardDeadLetter
      tags: [jobs]
      summary: Deletes a dead letter.
      responses:
        "204": {description: The dead letter is deleted.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/queues/{queue}/dead/{id}/requeue:
    parameters:
      - $ref: "#/components/parameters/queue"
      - $ref: "#/components/parameters/id"
    post:
      operationId: requeueDeadLetter
      tags: [jobs]
      summary: Runs a dead letter again, from its first attempt.
      responses:
        "204": {description: The job is waiting again.}
        "400": {$ref: "#/components/responses/BadRequest"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "503": {$ref: "#/components/responses/Unavailable"}

components:
  securitySchemes:
    apiHeader: {type: apiKey, in: header, name: Redtier-Api, description: Always 1. It is not a secret.}
    jobToken: {type: http, scheme: bearer, description: The value of REDTIER_JOB_TOKEN in the app's environment.}

  parameters:
    cache: {name: cache, in: path, required: true, description: The cache's name in a CachePolicy., schema: {type: string}}
    lock: {name: lock, in: path, required: true, description: The lock's name in a CachePolicy., schema: {type: string}}
    lockLease: {name: lease, in: path, required: true, description: The ID that acquireLock returned., schema: {type: string}}
    queue: {name: queue, in: path, required: true, description: The queue's name in a CachePolicy., schema: {type: string}}
    key: {name: key, in: path, required: true, description: Percent-encoded UTF-8., schema: {type: string, minLength: 1, maxLength: 1024}}
    id: {name: id, in: path, required: true, description: "The job's ID, as percent-encoded UTF-8.", schema: {type: string}}

  responses:
    Pending:
      description: Redis is unavailable. The sidecar repeats the invalidation, and meanwhile does not serve the values.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Pending"}}
    BadRequest:
      description: "bad-request: the URL, a parameter or the body is invalid."
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Forbidden:
      description: "forbidden: Redtier-Api is missing, Host is wrong, or a browser or proxy sent the request."
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    NotFound:
      description: "unknown-name: the workload's policies lack the name. job-not-found: the queue has no such job."
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Timeout:
      description: "timeout: the body did not arrive within 10 s."
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Conflict:
      description: "locked: another owner has the lock. lock-lost: the ID no longer holds the lock. lease-expired: the lease of a cache key has expired. job-lost: this pod no longer has the job. job-started: the job is running, completed or dead."
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    TooLarge:
      description: "too-large: the body or the value exceeds its limit. A cached value counts with its size after decompression, and a read leaves it in Redis."
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Unavailable:
      description: "unavailable, not-replicated, no-policy or overloaded: try again later."
      headers:
        Retry-After: {required: true, description: Seconds., schema: {type: integer}}
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}

  schemas:
    Json: {description: Any JSON value.}
    Problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type: {type: string, pattern: "^urn:redtier:problem:"}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        retryAfterSeconds: {type: integer, description: Present with status 503.}
    LockLease:
      type: object
      required: [id, leaseMillis]
      properties:
        id: {type: string, description: "Identifies the owner, for calls to the same sidecar."}
        leaseMillis: {type: integer, format: int64, description: How long the lock is held without a renewal.}
        fencingToken: {type: integer, format: int64, description: Present if the policy sets fencing.}
    LockState:
      type: object
      required: [state]
      properties:
        state: {type: string, enum: [held, lost]}
        fencingToken: {type: integer, format: int64, description: Present if the policy sets fencing.}
    Read:
      type: object
      required: [status]
      properties:
        status:
          type: string
          enum: [hit, stale, miss, bypass]
          description: >-
            hit: the value is cached. stale: Redis is unavailable, and the policy allows an old value. miss: load the value,
            and store it with the lease. bypass: load the value, and do not store it.
        value: {$ref: "#/components/schemas/Json"}
        lease: {type: string}
    Pending:
      type: object
      required: [pending]
      properties:
        pending: {type: boolean, description: Always true.}
    Written:
      type: object
      required: [stored]
      properties:
        stored: {type: boolean, description: "False if the value was not cached, for example because its key was invalidated during the load, or because Redis is at its memory reserve."}
    Keys:
      type: object
      required: [keys]
      properties:
        keys: {type: array, maxItems: 10000, items: {type: string, minLength: 1, maxLength: 1024}}
    Values:
      type: object
      required: [values]
      properties:
        values: {type: object, maxProperties: 10000, additionalProperties: true, description: "Any JSON value for each key. If a key is repeated, its last value applies."}
    ReadValues:
      type: object
      required: [values]
      properties:
        values: {type: object, additionalProperties: true, description: "The value of each key, in any order. A miss is absent, and null is a cached absence."}
        stale: {type: array, minItems: 1, items: {type: string}, description: "The keys in values that have an old value, because Redis is unavailable."}
        remaining: {type: array, minItems: 1, items: {type: string}, description: The keys that did not fit into this response. Ask for them again.}
    WrittenValues:
      type: object
      required: [skipped]
      properties:
        skipped: {type: array, items: {type: string}, description: "The keys whose values were not cached, for example because they are too large, or because Redis is at its memory reserve."}
    Tags:
      type: object
      required: [tags]
      properties:
        tags: {type: array, items: {type: string}}
    Check:
      type: object
      required: [subject]
      properties:
        subject: {type: string, minLength: 1}
        cost: {type: integer, format: int64, minimum: 1, default: 1}
        plan: {type: string, description: The plan whose rate applies.}
    Decision:
      type: object
      required: [allowed, degraded, delayMillis, headers]
      properties:
        allowed: {type: boolean}
        degraded: {type: boolean, description: "Whether Redis was unavailable, so that onRedisFailure decided."}
        delayMillis: {type: integer, format: int64, description: How long an allowed caller must wait for its turn.}
        remaining: {type: integer, format: int64}
        retryAfterMillis: {type: integer, format: int64, description: "Absent if the cost exceeds the limit, so that waiting cannot help."}
        resetAfterMillis: {type: integer, format: int64}
        headers: {type: object, additionalProperties: {type: string}, description: Rate limit headers for the app's own response.}
    QueueStats:
      type: object
      required: [waiting, running, delayed, dead, oldestAgeMillis]
      properties:
        waiting: {type: integer, format: int64}
        running: {type: integer, format: int64}
        delayed: {type: integer, format: int64}
        dead: {type: integer, format: int64}
        oldestAgeMillis: {type: integer, format: int64}
    Added:
      type: object
      required: [id, added]
      properties:
        id: {type: string}
        added: {type: boolean}
    NewJob:
      type: object
      required: [payload]
      properties:
        payload: {$ref: "#/components/schemas/Json"}
        id: {type: string, minLength: 1, maxLength: 256, description: "An idempotency key. Default: a random ID."}
        delay: {type: string, description: "How long the job waits before its first attempt, such as 30s or 24h."}
    NewJobs:
      type: object
      required: [jobs]
      properties:
        jobs: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/NewJob"}}
    AddedJobs:
      type: object
      required: [jobs]
      properties:
        jobs: {type: array, items: {$ref: "#/components/schemas/Added"}}
    Job:
      type: object
      required: [id, state, attempts, progress, addedAt]
      properties:
        id: {type: string}
        state: {type: string, enum: [waiting, delayed, running, completed, dead]}
        attempts: {type: integer}
        progress: {type: integer}
        addedAt: {type: string, format: date-time}
        error: {type: string}
        payload: {$ref: "#/components/schemas/Json"}
    DeadLetters:
      type: object
      required: [jobs]
      properties:
        jobs: {type: array, items: {$ref: "#/components/schemas/Job"}}
    JobEvent:
      type: object
      required: [type]
      properties:
        type:
          type: string
          enum: [subscribed, heartbeat, progress, completed, failed, dead]
          description: Events are received from subscribed on. If subscribed appears again, events may have been missed.
        id: {type: string}
        attempt: {type: integer}
        progress: {type: integer}
        error: {type: string}
        result: {$ref: "#/components/schemas/Json"}
    Delivery:
      type: object
      required: [queue, id, attempt, payload]
      properties:
        queue: {type: string}
        id: {type: string}
        attempt: {type: integer}
        payload: {$ref: "#/components/schemas/Json"}
