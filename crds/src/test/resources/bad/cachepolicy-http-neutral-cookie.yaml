# spec.caches[products].http.neutralHeaders: Invalid value: Cookie and Authorization cannot be neutral; send Cache-Control: public from the app instead
apiVersion: redtier.io/v1alpha1
kind: CachePolicy
metadata:
  name: shop
  namespace: shop
spec:
  clusterRef:
    name: shop
  targetRefs:
  - kind: Deployment
    name: catalog
  keyPrefix: 'catalog:'
  caches:
    products:
      ttl: 1h
      http: {paths: [/sale], neutralHeaders: [X-App-Version, Cookie]}
