---
apiVersion: "v1"
kind: "Pod"
metadata:
  labels:
    app: "hello"
    redtier.io/inject: "true"
    pod-template-hash: "5d4f"
  ownerReferences:
  - apiVersion: "apps/v1"
    kind: "ReplicaSet"
    controller: true
    name: "hello-5d4f"
spec:
  containers:
  - lifecycle:
      preStop:
        httpGet:
          httpHeaders:
          - name: "Authorization"
            value: "Bearer a-random-text-of-your-own"
          path: "/health/quiet?longest=15s"
          port: 15901
    name: "hello"
    ports:
    - containerPort: 8080
    - containerPort: 15080
      name: "http"
      protocol: "TCP"
  initContainers:
  - env:
    - name: "REDTIER_LISTEN_PORT"
      value: "15080"
    - name: "REDTIER_APP_PORT"
      value: "8080"
    - name: "REDTIER_MANAGEMENT_PORT"
      value: "15901"
    - name: "REDTIER_QUIET_TOKEN"
      value: "a-random-text-of-your-own"
    image: "docker.io/redtier/sidecar:2.0.0-SNAPSHOT"
    livenessProbe:
      failureThreshold: 6
      httpGet:
        path: "/health/live"
        port: 15901
      periodSeconds: 10
      timeoutSeconds: 3
    name: "redtier"
    ports:
    - containerPort: 15080
      name: "http"
      protocol: "TCP"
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
      name: "deployment-hello-redtier"
      optional: true
    name: "redtier-policy"
  - name: "redtier-binding"
    secret:
      optional: true
      secretName: "deployment-hello-redtier-binding"
