apiVersion: v1
kind: Service
metadata: {name: issuer, namespace: shop}
spec:
  selector: {app: issuer}
  ports: [{name: http, port: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: issuer, namespace: shop}
spec:
  selector: {matchLabels: {app: issuer}}
  template:
    metadata:
      labels: {app: issuer}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: issuer
          image: example/plans:1
          env: [{name: ROLE, value: issuer}]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /jwks, port: http}, periodSeconds: 1}
---
# The scenario scales the API up when its policy is published, so that its pods start with the policy.
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop}
spec:
  replicas: 0
  selector: {matchLabels: {app: api}}
  template:
    metadata:
      labels: {app: api, redtier.io/inject: "true"}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: api
          image: example/plans:1
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /, port: http}, periodSeconds: 1}
