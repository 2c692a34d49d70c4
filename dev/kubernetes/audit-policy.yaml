# Records the requests of the operator. ./redtier test --kubernetes fails if RBAC denied one of them.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    users: ["system:serviceaccount:redtier-system:redtier-operator"]
