---
apiVersion: "v1"
kind: "Pod"
metadata:
  annotations:
    redtier.io/job-queues: "mails, reports"
    redtier.io/job-port: "8081"
  labels:
    redtier.io/inject: "true"
    pod-template-hash: "5d4f"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "apps/v1"
    kind: "ReplicaSet"
    controller: true
    name: "worker-5d4f"
    uid: "u"
spec:
  containers:
  - env:
    - name: "REDTIER_API_URL"
      value: "http://127.0.0.1:15902"
    - name: "REDTIER_JOB_PORT"
      value: "8081"
    - name: "REDTIER_JOB_TOKEN"
      value: "da4bd4bf5f4375afc3001e7d5eb85e2a"
    lifecycle:
      preStop:
        httpGet:
          httpHeaders:
          - name: "Authorization"
            value: "Bearer a-random-text-of-your-own"
          path: "/health/quiet?longest=15s&jobs=25s"
          port: 15901
    name: "app"
  initContainers:
  - env:
    - name: "REDTIER_MANAGEMENT_PORT"
      value: "15901"
    - name: "REDTIER_QUIET_TOKEN"
      value: "a-random-text-of-your-own"
    - name: "REDTIER_API_PORT"
      value: "15902"
    - name: "REDTIER_JOB_QUEUES"
      value: "mails,reports"
    - name: "REDTIER_JOB_PORT"
      value: "8081"
    - name: "REDTIER_JOB_TOKEN"
      value: "da4bd4bf5f4375afc3001e7d5eb85e2a"
    - name: "REDTIER_GRACE_PERIOD"
      value: "30s"
    image: "docker.io/redtier/sidecar:2.0.0-SNAPSHOT"
    lifecycle:
      preStop:
        httpGet:
          httpHeaders:
          - name: "Authorization"
            value: "Bearer a-random-text-of-your-own"
          path: "/health/quiet?longest=0s&exit=true"
          port: 15901
    livenessProbe:
      failureThreshold: 6
      httpGet:
        path: "/health/live"
        port: 15901
      periodSeconds: 10
      timeoutSeconds: 3
    name: "redtier"
    ports:
    - containerPort: 15901
      name: "redtier-metrics"
      protocol: "TCP"
    readinessProbe:
      failureThreshold: 1
      httpGet:
        path: "/health/ready"
        port: 15901
      periodSeconds: 5
      timeoutSeconds: 3
    resources:
      limits:
        memory: "192Mi"
      requests:
        cpu: "50m"
        memory: "96Mi"
    restartPolicy: "Always"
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
    startupProbe:
      failureThreshold: 60
      httpGet:
        path: "/health/live"
        port: 15901
      periodSeconds: 1
      timeoutSeconds: 3
    volumeMounts:
    - mountPath: "/etc/redtier/policy"
      name: "redtier-policy"
      readOnly: true
    - mountPath: "/etc/redtier/binding"
      name: "redtier-binding"
      readOnly: true
  volumes:
  - configMap:
      name: "deployment-worker-redtier"
      optional: true
    name: "redtier-policy"
  - name: "redtier-binding"
    secret:
      optional: true
      secretName: "deployment-worker-redtier-binding"
