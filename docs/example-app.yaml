# An app to try the policies of crds/examples/shop.yaml: Python's file server with Redtier's sidecar. It serves /api/hello.
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog, namespace: shop}
spec:
  selector: {matchLabels: {app: catalog}}
  template:
    metadata:
      labels: {app: catalog, redtier.io/inject: "true"}
    spec:
      containers:
        - name: app
          image: python:3-slim
          command: [sh, -c, "mkdir -p /tmp/api && echo hello >/tmp/api/hello && exec python3 -m http.server --directory /tmp 8080"]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: v1
kind: Service
metadata: {name: catalog, namespace: shop}
spec:
  selector: {app: catalog}
  ports: [{port: 80, targetPort: http}]
