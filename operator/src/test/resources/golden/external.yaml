---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    redtier.io/applied-topology: "{\"replicas\":2,\"sentinel\":{\"replicas\":3,\"\
      quorum\":2,\"downAfter\":\"1s\",\"failoverTimeout\":\"3s\",\"parallelSyncs\"\
      :1}}"
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop-config"
  namespace: "shop"
data:
  redis.conf: |
    # Rendered from the RedisCluster; changes made here are overwritten.
    protected-mode no
    daemonize no
    logfile ""
    repl-diskless-sync-delay 0
    save ""
    appendonly no
    rdb-del-sync-files yes
    # From spec.memory, spec.cluster and spec.config; also set on running nodes.
    client-output-buffer-limit normal 0 0 0 replica 268435456 0 0 pubsub 33554432 8388608 60
    lazyfree-lazy-expire yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    lazyfree-lazy-user-flush yes
    maxmemory 67108864
    maxmemory-policy noeviction
    port 0
    repl-backlog-size 1048576
    tls-auth-clients no
    tls-ca-cert-file /etc/redtier/tls/ca.crt
    tls-cert-file /etc/redtier/tls/tls.crt
    tls-key-file /etc/redtier/tls/tls.key
    tls-port 6379
    tls-replication yes
  identity: |
    shop c1 c1
  sentinel.conf: |
    # Rendered from the RedisCluster; the operator tells sentinels what to watch.
    protected-mode no
    daemonize no
    logfile ""
    sentinel deny-scripts-reconfig yes
    sentinel resolve-hostnames no
    sentinel announce-hostnames no
    port 0
    tls-port 26379
    tls-cert-file /etc/redtier/tls/tls.crt
    tls-key-file /etc/redtier/tls/tls.key
    tls-ca-cert-file /etc/redtier/tls/ca.crt
    tls-auth-clients no
    tls-replication yes
  start.env: |
    FENCE_ISOLATED_PRIMARY=yes
    MAXCLIENTS=10000
    NAMESPACE=shop
    REPLICAS=2
    FORMED=no
    SENTINELS="shop-sentinel-0.shop-sentinel-nodes.shop.svc shop-sentinel-1.shop-sentinel-nodes.shop.svc shop-sentinel-2.shop-sentinel-nodes.shop.svc"
    GATE_SECONDS=9
    QUORUM=2
    DOWN_AFTER_MILLIS=1000
    LOWERED_DOWN_AFTER_MILLIS=1100
    FAILOVER_TIMEOUT_MILLIS=3000
    PARALLEL_SYNCS=1
  transport: "tls"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop-auth"
  namespace: "shop"
data:
  password: "c2VjcmV0"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop-binding"
  namespace: "shop"
data:
  ca.crt: "MWY="
  host: "c2hvcC5zaG9wLnN2Yw=="
  mode: "U2VudGluZWw="
  password: "cEBzcyB3b3Jk"
  port: "NjM3OQ=="
  primary-name: "c2hvcA=="
  provider: "cmVkdGllcg=="
  sentinel-host: "c2hvcC1zZW50aW5lbC5zaG9wLnN2Yw=="
  sentinel-password: "cEBzcyB3b3Jk"
  sentinel-port: "MjYzNzk="
  sentinel-username: "cmVkdGllci1hcHAuY2xpZW50"
  tls: "dHJ1ZQ=="
  type: "cmVkaXM="
  uri: "cmVkaXNzOi8vcmVkdGllci1hcHAuY2xpZW50OnAlNDBzcyUyMHdvcmRAc2hvcC5zaG9wLnN2Yzo2Mzc5"
  url: "cmVkaXNzOi8vcmVkdGllci1hcHAuY2xpZW50OnAlNDBzcyUyMHdvcmRAc2hvcC5zaG9wLnN2Yzo2Mzc5"
  username: "cmVkdGllci1hcHAuY2xpZW50"
type: "servicebinding.io/redis"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "workload-user"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "workload-user"
  name: "shop-user-client"
  namespace: "shop"
data:
  password: "cEBzcyB3b3Jk"
  password-sha256: "YTRlZDFkMzk4ODU5NzgzMWYyNzAzOGIzOTEwNmE2NGFlNmYyNTI0MTE2ZjQ1N2I0YTQ5MTdiNThmYWU0NmE1NA=="
  rules: "fioKJlteX10qCiZfW15fXSoKJl9fW15zXSoKJl9fc1teZV0qCiZfX3NlW15uXSoKLUBhbGwKK0ByZWFkCitAd3JpdGUKK0B0cmFuc2FjdGlvbgorQGNvbm5lY3Rpb24KK0BzY3JpcHRpbmcKK3B1Ymxpc2gKK3NwdWJsaXNoCi1AYWRtaW4KLUBkYW5nZXJvdXMKLXNjcmlwdHxraWxsCi1zY3JpcHR8ZGVidWcKLWZ1bmN0aW9ufGtpbGwKLWZ1bmN0aW9ufHJlc3RvcmUKK2tleXMKK3NvcnQKK3NvcnRfcm8KK2ZsdXNoZGIKK2ZsdXNoYWxsCitpbmZvCityb2xlCit0aW1lCittZW1vcnl8c3RhdHMKK3Nsb3dsb2d8Z2V0CitzbG93bG9nfGxlbgorY2xpZW50fGxpc3QKK21vZHVsZXxsaXN0CithY2x8d2hvYW1pCitjbHVzdGVyfHNsb3RzCitjbHVzdGVyfHNoYXJkcworY2x1c3Rlcnxub2RlcworY2x1c3RlcnxpbmZvCitjbHVzdGVyfG15aWQKK2NsdXN0ZXJ8a2V5c2xvdAorY2x1c3Rlcnxjb3VudGtleXNpbnNsb3QKK2NsdXN0ZXJ8Z2V0a2V5c2luc2xvdAooJiogLUBhbGwgK0BwdWJzdWIgLXB1Ymxpc2ggLXNwdWJsaXNoKQ=="
  username: "cmVkdGllci1hcHAuY2xpZW50"
type: "Opaque"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop"
  namespace: "shop"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: "redis"
  selector:
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
    redtier.io/role: "primary"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop-read"
  namespace: "shop"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: "redis"
  selector:
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
    redtier.io/role: "replica"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop-nodes"
  namespace: "shop"
spec:
  clusterIP: "None"
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: "redis"
  publishNotReadyAddresses: true
  selector:
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop"
  namespace: "shop"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      redtier.io/cluster: "shop"
      redtier.io/component: "redis"
  serviceName: "shop-nodes"
  template:
    metadata:
      annotations:
        linkerd.io/inject: "disabled"
        redtier.io/config-checksum: "5b78eb81a4a6d83e"
      labels:
        app.kubernetes.io/component: "redis"
        app.kubernetes.io/instance: "shop"
        app.kubernetes.io/managed-by: "redtier-operator"
        app.kubernetes.io/name: "redtier"
        istio.io/dataplane-mode: "none"
        redtier.io/cluster: "shop"
        redtier.io/component: "redis"
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  redtier.io/cluster: "shop"
                  redtier.io/component: "redis"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "/bin/sh"
        - "/etc/redtier/config/start-redis.sh"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "CLUSTER_NAME"
          value: "shop"
        - name: "CLUSTER_UID"
          value: "c1"
        image: "redis:7.0"
        lifecycle:
          preStop:
            exec:
              command:
              - "/bin/sh"
              - "/etc/redtier/config/hand-over-sentinel.sh"
        livenessProbe:
          exec:
            command:
            - "/bin/sh"
            - "/etc/redtier/config/probe.sh"
            - "live"
            - "redis"
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        name: "redis"
        ports:
        - containerPort: 6379
          name: "redis"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "/bin/sh"
            - "/etc/redtier/config/probe.sh"
            - "ready"
            - "redis"
          failureThreshold: 3
          periodSeconds: 3
          timeoutSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/redtier/config"
          name: "config"
          readOnly: true
        - mountPath: "/etc/redtier/tls"
          name: "tls"
          readOnly: true
        - mountPath: "/etc/redtier/auth"
          name: "auth"
          readOnly: true
        - mountPath: "/etc/redtier/users"
          name: "users"
          readOnly: true
        - mountPath: "/run/redtier"
          name: "run"
        - mountPath: "/data"
          name: "data"
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            redtier.io/cluster: "shop"
            redtier.io/component: "redis"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          defaultMode: 292
          name: "shop-config"
        name: "config"
      - name: "auth"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          secretName: "shop-auth"
      - name: "users"
        secret:
          defaultMode: 288
          items:
          - key: "users.conf"
            path: "users.conf"
          - key: "replication"
            path: "replication"
          - key: "probe"
            path: "probe"
          - key: "pod"
            path: "pod"
          secretName: "shop-users"
      - name: "tls"
        secret:
          defaultMode: 288
          secretName: "shop-tls"
      - emptyDir: {}
        name: "run"
      - emptyDir: {}
        name: "data"
  updateStrategy:
    type: "OnDelete"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop"
  namespace: "shop"
spec:
  maxUnavailable: 1
  selector:
    matchExpressions:
    - key: "redtier.io/disruption-budget"
      operator: "NotIn"
      values:
      - "in-sync"
      - "unready"
    matchLabels:
      redtier.io/cluster: "shop"
      redtier.io/component: "redis"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "redis"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "redis"
  name: "shop-access"
  namespace: "shop"
spec:
  ingress:
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: "redtier-system"
    ports:
    - port: 6379
      protocol: "TCP"
    - port: 26379
      protocol: "TCP"
  podSelector:
    matchLabels:
      redtier.io/cluster: "shop"
  policyTypes:
  - "Ingress"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "sentinel"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "sentinel"
  name: "shop-sentinel"
  namespace: "shop"
spec:
  ports:
  - name: "sentinel"
    port: 26379
    protocol: "TCP"
    targetPort: "sentinel"
  selector:
    redtier.io/cluster: "shop"
    redtier.io/component: "sentinel"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "sentinel"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "sentinel"
  name: "shop-sentinel-nodes"
  namespace: "shop"
spec:
  clusterIP: "None"
  ports:
  - name: "sentinel"
    port: 26379
    protocol: "TCP"
    targetPort: "sentinel"
  publishNotReadyAddresses: true
  selector:
    redtier.io/cluster: "shop"
    redtier.io/component: "sentinel"
  type: "ClusterIP"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "sentinel"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "sentinel"
  name: "shop-sentinel"
  namespace: "shop"
spec:
  podManagementPolicy: "Parallel"
  replicas: 3
  selector:
    matchLabels:
      redtier.io/cluster: "shop"
      redtier.io/component: "sentinel"
  serviceName: "shop-sentinel-nodes"
  template:
    metadata:
      annotations:
        linkerd.io/inject: "disabled"
        redtier.io/certificate: "1f"
      labels:
        app.kubernetes.io/component: "sentinel"
        app.kubernetes.io/instance: "shop"
        app.kubernetes.io/managed-by: "redtier-operator"
        app.kubernetes.io/name: "redtier"
        istio.io/dataplane-mode: "none"
        redtier.io/cluster: "shop"
        redtier.io/component: "sentinel"
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  redtier.io/cluster: "shop"
                  redtier.io/component: "sentinel"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - "/bin/sh"
        - "/etc/redtier/config/start-sentinel.sh"
        env:
        - name: "POD_IP"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "status.podIP"
        - name: "POD_UID"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.uid"
        - name: "CLUSTER_NAME"
          value: "shop"
        - name: "CLUSTER_UID"
          value: "c1"
        image: "redis:7.0"
        livenessProbe:
          exec:
            command:
            - "/bin/sh"
            - "/etc/redtier/config/probe.sh"
            - "live"
            - "sentinel"
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        name: "sentinel"
        ports:
        - containerPort: 26379
          name: "sentinel"
          protocol: "TCP"
        readinessProbe:
          exec:
            command:
            - "/bin/sh"
            - "/etc/redtier/config/probe.sh"
            - "ready"
            - "sentinel"
          failureThreshold: 3
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: "128Mi"
          requests:
            cpu: "20m"
            memory: "32Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/etc/redtier/config"
          name: "config"
          readOnly: true
        - mountPath: "/etc/redtier/tls"
          name: "tls"
          readOnly: true
        - mountPath: "/etc/redtier/auth"
          name: "auth"
          readOnly: true
        - mountPath: "/etc/redtier/users"
          name: "users"
          readOnly: true
        - mountPath: "/run/redtier"
          name: "run"
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: "RuntimeDefault"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 10
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            redtier.io/cluster: "shop"
            redtier.io/component: "sentinel"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - configMap:
          defaultMode: 292
          name: "shop-config"
        name: "config"
      - name: "auth"
        secret:
          defaultMode: 288
          items:
          - key: "password"
            path: "password"
          secretName: "shop-auth"
      - name: "users"
        secret:
          defaultMode: 288
          items:
          - key: "sentinel-users.conf"
            path: "sentinel-users.conf"
          - key: "sentinel"
            path: "sentinel"
          - key: "probe"
            path: "probe"
          secretName: "shop-users"
      - name: "tls"
        secret:
          defaultMode: 288
          secretName: "shop-sentinel-tls"
      - emptyDir: {}
        name: "run"
  updateStrategy:
    type: "OnDelete"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/component: "sentinel"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "sentinel"
  name: "shop-sentinel"
  namespace: "shop"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      redtier.io/cluster: "shop"
      redtier.io/component: "sentinel"
  unhealthyPodEvictionPolicy: "AlwaysAllow"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "gateway"
  name: "shop-external"
  namespace: "shop"
spec:
  ports:
  - name: "redis"
    port: 6379
    protocol: "TCP"
    targetPort: 6379
  - name: "read"
    port: 6380
    protocol: "TCP"
    targetPort: 6380
  - name: "sentinel"
    port: 26379
    protocol: "TCP"
    targetPort: 26379
  - name: "sentinel-0"
    port: 26380
    protocol: "TCP"
    targetPort: 26380
  - name: "sentinel-1"
    port: 26381
    protocol: "TCP"
    targetPort: 26381
  - name: "sentinel-2"
    port: 26382
    protocol: "TCP"
    targetPort: 26382
  - name: "redis-0"
    port: 7000
    protocol: "TCP"
    targetPort: 7000
  - name: "redis-1"
    port: 7001
    protocol: "TCP"
    targetPort: 7001
  - name: "redis-2"
    port: 7002
    protocol: "TCP"
    targetPort: 7002
  selector:
    redtier.io/gateway: "shop"
  type: "NodePort"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  labels:
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "gateway"
  name: "shop-external"
  namespace: "shop"
spec:
  replicas: 2
  selector:
    matchLabels:
      redtier.io/gateway: "shop"
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: "RollingUpdate"
  template:
    metadata:
      annotations:
        linkerd.io/inject: "disabled"
      labels:
        app.kubernetes.io/component: "gateway"
        app.kubernetes.io/name: "redtier"
        istio.io/dataplane-mode: "none"
        redtier.io/gateway: "shop"
        sidecar.istio.io/inject: "false"
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - "gateway"
        env:
        - name: "REDTIER_GATEWAY"
          value: "{\"host\":\"192.0.2.1\",\"certified\":\"shop.shop.svc\",\"certificate\"\
            :\"/etc/redtier/tls\",\"clients\":\"no\",\"routes\":[{\"listen\":6379,\"\
            host\":\"shop.shop.svc\",\"port\":6379,\"outside\":30379,\"node\":false,\"\
            sentinel\":false},{\"listen\":6380,\"host\":\"shop-read.shop.svc\",\"\
            port\":6379,\"outside\":30380,\"node\":false,\"sentinel\":false},{\"listen\"\
            :26379,\"host\":\"shop-sentinel.shop.svc\",\"port\":26379,\"outside\"\
            :30379,\"node\":false,\"sentinel\":true},{\"listen\":26380,\"host\":\"\
            shop-sentinel-0.shop-sentinel-nodes.shop.svc\",\"port\":26379,\"outside\"\
            :30380,\"node\":true,\"sentinel\":true},{\"listen\":26381,\"host\":\"\
            shop-sentinel-1.shop-sentinel-nodes.shop.svc\",\"port\":26379,\"outside\"\
            :30381,\"node\":true,\"sentinel\":true},{\"listen\":26382,\"host\":\"\
            shop-sentinel-2.shop-sentinel-nodes.shop.svc\",\"port\":26379,\"outside\"\
            :30382,\"node\":true,\"sentinel\":true},{\"listen\":7000,\"host\":\"shop-0.shop-nodes.shop.svc\"\
            ,\"port\":6379,\"outside\":30000,\"node\":true,\"sentinel\":false},{\"\
            listen\":7001,\"host\":\"shop-1.shop-nodes.shop.svc\",\"port\":6379,\"\
            outside\":30001,\"node\":true,\"sentinel\":false},{\"listen\":7002,\"\
            host\":\"shop-2.shop-nodes.shop.svc\",\"port\":6379,\"outside\":30002,\"\
            node\":true,\"sentinel\":false}]}"
        - name: "REDTIER_LOG_FORMAT"
          value: "Text"
        image: "docker.io/redtier/sidecar:2.0.0-SNAPSHOT"
        name: "gateway"
        ports:
        - containerPort: 6379
          name: "redis"
          protocol: "TCP"
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: "redis"
        resources:
          limits:
            memory: "192Mi"
          requests:
            cpu: "50m"
            memory: "96Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          runAsUser: 1001
          seccompProfile:
            type: "RuntimeDefault"
        volumeMounts:
        - mountPath: "/etc/redtier/tls"
          name: "tls"
          readOnly: true
      enableServiceLinks: false
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            redtier.io/gateway: "shop"
        maxSkew: 1
        topologyKey: "kubernetes.io/hostname"
        whenUnsatisfiable: "ScheduleAnyway"
      volumes:
      - name: "tls"
        secret:
          secretName: "shop-tls"
---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "gateway"
  name: "shop-external"
  namespace: "shop"
spec:
  ingress:
  - {}
  podSelector:
    matchLabels:
      redtier.io/gateway: "shop"
  policyTypes:
  - "Ingress"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/component: "gateway"
    app.kubernetes.io/instance: "shop"
    app.kubernetes.io/managed-by: "redtier-operator"
    app.kubernetes.io/name: "redtier"
    redtier.io/cluster: "shop"
    redtier.io/component: "gateway"
  name: "shop-external"
  namespace: "shop"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      redtier.io/gateway: "shop"
