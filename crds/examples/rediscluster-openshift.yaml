# Pod customization for OpenShift and other clusters with pod requirements; see docs/rediscluster.md. The commented-out
# fields refer to objects that must already exist and have the opt-in label.
# Needs: namespace shop, and for userId a Kubernetes cluster that assigns user IDs to pods.
apiVersion: redtier.io/v1
kind: RedisCluster
metadata:
  name: sessions
  namespace: shop
spec:
  mode: Standalone
  version: "8.8"
  memory:
    maxMemory: 256Mi
  podTemplate:
    userId: FromCluster # OpenShift assigns user IDs per namespace
    metadata:
      labels: {example.com/team: shop}
      annotations: {example.com/cost-center: "4711"}
    spec:
      # serviceAccountName: redis # kubectl label serviceaccount redis -n shop redtier.io/use=allowed
      # imagePullSecrets:
      #   - name: registry # kubectl label secret registry -n shop redtier.io/use=allowed
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
      containers:
        - name: redis # the container that Redtier creates
          env:
            - {name: TZ, value: Asia/Seoul}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
        # - name: report # an additional container
        #   image: registry.example.com/report:1.2
        #   env:
        #     - name: REDIS_USER
        #       valueFrom: {secretKeyRef: {name: sessions-binding, key: username}}
        #     - name: REDIS_PASSWORD
        #       valueFrom: {secretKeyRef: {name: sessions-binding, key: password}}
