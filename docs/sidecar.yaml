# The Deployment of docs/sidecar.md as the operator's webhook completes it, for clusters without the webhook.
apiVersion: apps/v1
kind: Deployment
metadata: {name: hello, namespace: shop}
spec:
  selector: {matchLabels: {app: hello}}
  template:
    metadata:
      labels: {app: hello}
    spec:
      volumes:                                                  # <kind>-<name of the workload>-redtier
        - name: redtier-policy
          configMap: {name: deployment-hello-redtier, optional: true}
        - name: redtier-binding
          secret: {secretName: deployment-hello-redtier-binding, optional: true}
      initContainers:
        - name: redtier
          image: docker.io/redtier/sidecar:2.0.0-SNAPSHOT
          restartPolicy: Always                                 # a native sidecar: starts before the app and ends after it
          env:
            - {name: REDTIER_LISTEN_PORT, value: "15080"}       # where clients connect
            - {name: REDTIER_APP_PORT, value: "8080"}           # where the app listens
            - {name: REDTIER_MANAGEMENT_PORT, value: "15901"}
            - {name: REDTIER_QUIET_TOKEN, value: a-random-text-of-your-own}  # the same as in the preStop hook
          ports:
            - {name: http, containerPort: 15080, protocol: TCP} # what the Service's targetPort names
            - {name: redtier-metrics, containerPort: 15901, protocol: TCP}
          startupProbe: {httpGet: {path: /health/live, port: 15901}, periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 60}
          readinessProbe: {httpGet: {path: /health/ready, port: 15901}, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 1}
          livenessProbe: {httpGet: {path: /health/live, port: 15901}, periodSeconds: 10, timeoutSeconds: 3, failureThreshold: 6}
          resources: {requests: {cpu: 50m, memory: 96Mi}, limits: {memory: 192Mi}}
          securityContext:
            runAsNonRoot: true
            runAsUser: 1001
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: redtier-policy, mountPath: /etc/redtier/policy, readOnly: true}
            - {name: redtier-binding, mountPath: /etc/redtier/binding, readOnly: true}
      containers:
        - name: hello
          image: python:3-slim
          command: [python3, -m, http.server, "8080"]
          ports:
            - {containerPort: 8080}                             # its name has gone to the sidecar's,
            - {name: http, containerPort: 15080, protocol: TCP} # which Services before Kubernetes 1.33 look for here
          lifecycle:                                            # serves on while requests come
            preStop:
              httpGet:
                path: "/health/quiet?longest=15s"
                port: 15901
                httpHeaders: [{name: Authorization, value: Bearer a-random-text-of-your-own}]
