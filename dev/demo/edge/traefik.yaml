# Traefik as the Gateway of the scenario edge. This manifest is for the embedded cluster, which does not enforce RBAC.
# On a real cluster, install Traefik with its Helm chart.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: traefik
spec:
  controllerName: traefik.io/gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: public
  namespace: traefik
spec:
  gatewayClassName: traefik
  listeners:
    - name: http
      protocol: HTTP
      port: 8000
      allowedRoutes: {namespaces: {from: All}}
    - name: https
      protocol: HTTPS
      port: 8443
      allowedRoutes: {namespaces: {from: All}}
      tls:
        mode: Terminate
        certificateRefs: [{group: "", kind: Secret, name: shop-tls}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: traefik
  namespace: traefik
spec:
  selector:
    matchLabels: {app: traefik}
  template:
    metadata:
      labels: {app: traefik}
    spec:
      containers:
        - name: traefik
          image: traefik:v3.7
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
          args:
            - --global.checkNewVersion=false
            - --global.sendAnonymousUsage=false
            - --entryPoints.http.address=$(POD_IP):8000
            - --entryPoints.https.address=$(POD_IP):8443
            - --providers.kubernetesGateway=true
            # For the Middleware and the TraefikService.
            - --providers.kubernetesCRD=true
            - --providers.providersThrottleDuration=200ms
          readinessProbe:
            tcpSocket: {port: 8443}
            periodSeconds: 1
