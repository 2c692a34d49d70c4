# The scenario scales both up when their policies are published. In the embedded cluster, a pod needs its own network to
# have its own 127.0.0.1.
apiVersion: v1
kind: Service
metadata: {name: node-app, namespace: shop}
spec:
  selector: {app: node-app}
  ports: [{name: http, port: 8080, targetPort: http}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: node-app, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: node-app}}
  template:
    metadata:
      labels: {app: node-app, redtier.io/inject: "true"}
      annotations:
        redtier.io/job-queues: mails
        redtier.io/job-port: "15903"
        devcluster.redtier.io/network: own
    spec:
      containers:
        - name: app
          image: example/any-language:1
          command: [node, /opt/app/app.mjs]
          env:
            - {name: PGHOST, value: postgres.shop.svc}
            - {name: PGUSER, valueFrom: {secretKeyRef: {name: postgres, key: username}}}
            - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: postgres, key: password}}}
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /counts, port: http}, periodSeconds: 2, timeoutSeconds: 10}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: python-worker, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: python-worker}}
  template:
    metadata:
      labels: {app: python-worker, redtier.io/inject: "true"}
      annotations:
        redtier.io/job-queues: mails
        redtier.io/job-port: "15903"
        devcluster.redtier.io/network: own
    spec:
      containers:
        - name: app
          image: example/any-language:1
          command: [python3, /opt/app/worker.py]
