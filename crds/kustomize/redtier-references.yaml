# Lets Kustomize update the references in Redtier's resources when it renames an object.
# Copy this file next to kustomization.yaml, and list it under "configurations".
nameReference:
  - kind: RedisCluster
    group: redtier.io
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/clusterRef}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/clusterRef}
      - {group: redtier.io, kind: RedisBackup, path: spec/clusterRef/name}
  - kind: ExternalRedis
    group: redtier.io
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/clusterRef}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/clusterRef}
      - {group: redtier.io, kind: RedisCluster, path: spec/source/externalRedis}
  - kind: RedisBackup
    group: redtier.io
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/restoreFrom/backup}
  - kind: Deployment
    group: apps
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/targetRefs/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: StatefulSet
    group: apps
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/targetRefs/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: DaemonSet
    group: apps
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/targetRefs/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: CronJob
    group: batch
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/targetRefs/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: Job
    group: batch
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/targetRefs/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: Rollout
    group: argoproj.io
    fieldSpecs:
      - {group: redtier.io, kind: CachePolicy, path: spec/targetRefs/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: Ingress
    group: networking.k8s.io
    fieldSpecs:
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: Gateway
    group: gateway.networking.k8s.io
    fieldSpecs:
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: HTTPRoute
    group: gateway.networking.k8s.io
    fieldSpecs:
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: GRPCRoute
    group: gateway.networking.k8s.io
    fieldSpecs:
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/targetRefs/name}
  - kind: Secret
    version: v1
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/auth/passwordSecretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/auth/users/passwordSecretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/tls/secretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/tls/certManager/caSecretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/podTemplate/spec/imagePullSecrets/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/backup/destination/s3/secretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/backup/destination/s3/caSecretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/restoreFrom/destination/s3/secretRef/name}
      - {group: redtier.io, kind: RedisCluster, path: spec/restoreFrom/destination/s3/caSecretRef/name}
      - {group: redtier.io, kind: RedisBackup, path: spec/destination/s3/secretRef/name}
      - {group: redtier.io, kind: RedisBackup, path: spec/destination/s3/caSecretRef/name}
      - {group: redtier.io, kind: ExternalRedis, path: spec/auth/secretRef/name}
      - {group: redtier.io, kind: ExternalRedis, path: spec/sentinel/secretRef/name}
      - {group: redtier.io, kind: ExternalRedis, path: spec/tls/secretRef/name}
      - {group: redtier.io, kind: RateLimitPolicy, path: spec/jwt/issuers/jwksSecretRef/name}
  - kind: PersistentVolumeClaim
    version: v1
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/backup/destination/pvc/claimName}
      - {group: redtier.io, kind: RedisCluster, path: spec/restoreFrom/destination/pvc/claimName}
      - {group: redtier.io, kind: RedisBackup, path: spec/destination/pvc/claimName}
  - kind: ServiceAccount
    version: v1
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/backup/destination/s3/serviceAccountName}
      - {group: redtier.io, kind: RedisCluster, path: spec/restoreFrom/destination/s3/serviceAccountName}
      - {group: redtier.io, kind: RedisBackup, path: spec/destination/s3/serviceAccountName}
      - {group: redtier.io, kind: RedisCluster, path: spec/podTemplate/spec/serviceAccountName}
  - kind: StorageClass
    group: storage.k8s.io
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/persistence/storageClassName}
  - kind: PriorityClass
    group: scheduling.k8s.io
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/scheduling/priorityClassName}
  - kind: Issuer
    group: cert-manager.io
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/tls/certManager/issuerRef/name}
  - kind: ClusterIssuer
    group: cert-manager.io
    fieldSpecs:
      - {group: redtier.io, kind: RedisCluster, path: spec/tls/certManager/issuerRef/name}
