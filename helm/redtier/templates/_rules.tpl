{{/* No wildcards: each rule says what it is for. */}}

{{/* What the operator does in every namespace that it looks after. */}}
{{- define "redtier.rules" }}
rules:
  # The custom resources: read, report status. Policies of version 0.1.0 have a finalizer, which is taken off.
  - apiGroups: [redtier.io]
    resources: [redisclusters, externalredis]
    verbs: [get, list, watch]
  - apiGroups: [redtier.io]
    resources: [cachepolicies, ratelimitpolicies]
    verbs: [get, list, watch, patch]
  - apiGroups: [redtier.io]
    resources: [redisclusters/status, redisbackups/status, externalredis/status, cachepolicies/status, ratelimitpolicies/status]
    verbs: [patch]
  # Backups: those of schedules are created, and deleted when later ones are good.
  - apiGroups: [redtier.io]
    resources: [redisbackups]
    verbs: [get, list, watch, create, patch, delete]
  # Whether somebody else scales a RedisCluster with spec.autoscaling.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
  # What makes them.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch, delete]
  # Objects are written by server-side apply, which is a patch; nothing is ever replaced.
  # What a RedisCluster is made of, and the published documents and binding Secrets of policies.
  - apiGroups: [""]
    resources: [configmaps, secrets, services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  # Who may connect to the nodes of a RedisCluster.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # Observed nodes, the label that says which of them is the primary, and those that have to be made anew.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  # In-place resizing of Redis pods. The revisions show whether a pod's template has changed only in CPU and memory.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get]
  # Restarts that respect disruption budgets: of ready Redis pods, and of app pods that lack the sidecar that they ask for.
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # The operator expands claims, deletes unbound ones whose StorageClass is corrected, and creates claims while persistence
  # is being added.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  # Default resources are fitted to these, and a pod is deleted only if its replacement fits.
  - apiGroups: [""]
    resources: [limitranges, resourcequotas]
    verbs: [list]
  # Dry runs of a replacement pod, and the Redis pods that a StatefulSet cannot create while persistence is being added.
  # The operator can already start any pod through a StatefulSet.
  - apiGroups: [""]
    resources: [pods]
    verbs: [create]
  # Whether a ServiceAccount allows spec.podTemplate of RedisClusters to name it.
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get]
  # What cert-manager is asked for by RedisClusters with spec.tls.certManager.
  # Admission requires delete for changing the owner of a restored Certificate.
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, patch, delete]
  # The gateway for Redis clients outside Kubernetes, and the rate limit service.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [create, patch, delete]
  # By which Prometheus Operator finds the exporters of RedisClusters with spec.monitoring.podMonitor.
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors]
    verbs: [get, create, patch, delete]
  # Workloads that policies name.
  - apiGroups: [apps]
    resources: [deployments, daemonsets]
    verbs: [get, list, watch]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [list, watch]
  # Routes that RateLimitPolicies name. The operator watches a kind only while a policy needs it, and never changes a route.
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes, grpcroutes, gateways]
    verbs: [list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses]
    verbs: [list, watch]
  # The operator's own Events, and those in which StatefulSets and Jobs report a rejected pod.
  - apiGroups: [""]
    resources: [events]
    verbs: [get, list, create, patch]
{{- end }}

{{/* What it does in the cluster, if it looks after all namespaces. */}}
{{- define "redtier.clusterRules" }}
rules:
  # The zones of Redis pods, which Kubernetes copies to the pods only from 1.35 on, and whether clients outside still find a
  # node at its address.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  # Whether the volume of a pod lets it move to another Kubernetes node.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # The labels of namespaces that may point policies at a RedisCluster.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  # This role itself, which owns what the operator publishes for policies: it goes with the chart.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [redtier-operator]
    verbs: [get]
{{- end }}

{{/* The same in one namespace, where it can't know zones. */}}
{{- define "redtier.namespaceRules" }}
rules:
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles]
    resourceNames: [redtier-operator-resources]
    verbs: [get]
{{- end }}
