# shellcheck shell=bash
# Runs Argo CD's application controller and repository server beside the API server, on a local Git repository. Sourced by suite.sh.

ARGO_CD_VERSION=3.4.3
ARGO_CD=$TOOLS/argocd-$ARGO_CD_VERSION/bin/argocd
GIT_REPOSITORY=$SUITE/git

argo() { kubectl --namespace argocd "$@"; }

start_argo_cd() {
  [ -x "$ARGO_CD" ] || progress "installed Argo CD $ARGO_CD_VERSION from conda-forge" micromamba create --yes --no-deps \
    --prefix "${ARGO_CD%/bin/argocd}" --override-channels --channel conda-forge "argocd-cli=$ARGO_CD_VERSION"
  create_restricted_namespace argocd
  argo_cd_crds | kubectl apply -f - >/dev/null
  argo_cd_crds | kubectl wait --for=condition=Established -f - >/dev/null
  argo apply -f - >/dev/null <<'YAML'
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
data:
  # The defaults of Argo CD 3 for the kinds that this cluster has.
  resource.exclusions: |
    [{apiGroups: ["", discovery.k8s.io], kinds: [Endpoints, EndpointSlice]}, {apiGroups: [coordination.k8s.io], kinds: [Lease]}]
  resource.customizations.ignoreResourceUpdates.all: "jsonPointers: [/status]"
---
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
stringData: {server.secretkey: for-tests-only}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec: {sourceRepos: ["*"], destinations: [{server: "*", namespace: "*"}], clusterResourceWhitelist: [{group: "*", kind: "*"}]}
YAML
  (cd "$ROOT" && bash -c "$(code_block platforms.md argo-cd-health)") >/dev/null
  mkdir "$SUITE/argo-cd"
  local program=(env "HOME=$SUITE/argo-cd" "TMPDIR=$SUITE/argo-cd" "ARGOCD_ASK_PASS_SOCK=$SUITE/argo-cd/socket" ARGOCD_GPG_ENABLED=false
    ARGOCD_FAKE_IN_CLUSTER=true)
  beside_api_server argo-cd-redis "$SERVERS/redis-8.0/bin/redis-server" --bind 127.0.0.1 --save ''
  beside_api_server argo-cd-repositories "${program[@]}" ARGOCD_BINARY_NAME=argocd-repo-server "$ARGO_CD" --redis 127.0.0.1:6379
  beside_api_server argo-cd-controller "${program[@]}" ARGOCD_BINARY_NAME=argocd-application-controller "$ARGO_CD" \
    --redis 127.0.0.1:6379 --repo-server 127.0.0.1:8081 --namespace argocd --persist-resource-health
}

# Stand-ins for Argo CD's CRDs, which accept any fields.
argo_cd_crds() {
  local kind
  for kind in Application AppProject; do
    cat <<YAML
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.argoproj.io}
spec:
  group: argoproj.io
  names: {kind: $kind, plural: ${kind,,}s}
  scope: Namespaced
  versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
YAML
  done
}

# Also removes the operator that a failed case has left, of which Helm knows nothing.
stop_argo_cd() {
  stop_jobs
  argo get applications --output yaml >"$SUITE/applications.yaml" 2>&1 || :
  argo get applications --output name | xargs -r kubectl --namespace argocd patch --type merge --patch '{"metadata": {"finalizers": null}}' >/dev/null
  argo_cd_crds | kubectl delete -f - >/dev/null
  kubectl delete namespace argocd >/dev/null
  excuse_operator_pods
  kubectl delete clusterroles,clusterrolebindings,mutatingwebhookconfigurations --selector app.kubernetes.io/instance=redtier >/dev/null
  kubectl delete validatingadmissionpolicies,validatingadmissionpolicybindings --selector app.kubernetes.io/instance=redtier >/dev/null
}

# create_application NAME NAMESPACE DIRECTORY: with self-heal and pruning. A chart gets the values of the file NAME.yaml.
create_application() {
  local helm=''
  [ ! -f "$GIT_REPOSITORY/$1.yaml" ] || helm=", helm: {valueFiles: [/$1.yaml]}"
  argo apply -f - >/dev/null 2>&1 <<YAML
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: $1, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec:
  project: default
  source: {repoURL: "file://$GIT_REPOSITORY", targetRevision: main, path: $3$helm}
  destination: {server: "https://kubernetes.default.svc", namespace: $2}
  syncPolicy: {automated: {selfHeal: true, prune: true}}
YAML
}

# Commits all changes, and tells Argo CD as a Git server's webhook would.
push() {
  git -C "$GIT_REPOSITORY" add --all
  git -C "$GIT_REPOSITORY" -c user.name=test -c user.email=test@example.com commit --quiet --message change
  until_true 120 has_refreshed || untrue "Argo CD does not read the commit"
}

# A refresh that is in progress removes the annotation, so it may have to be set again.
has_refreshed() {
  local stale
  stale=$(argo get applications --output json | jq -r --arg head "$(git -C "$GIT_REPOSITORY" rev-parse HEAD)" \
    '.items[] | select(.status.sync.revision != $head) | .metadata.name') || return
  [ -n "$stale" ] || return 0
  xargs -I NAME kubectl --namespace argocd annotate --overwrite application/NAME argocd.argoproj.io/refresh=normal <<<"$stale"
  sleep 2
  return 1
}

application() { argo get "application/$1" --output "jsonpath=$2"; }

is_synced_and() {
  [ "$(application "$1" '{.status.sync.revision} {.status.sync.status} {.status.health.status}')" \
    = "$(git -C "$GIT_REPOSITORY" rev-parse HEAD) Synced $2" ]
}

# await_application NAME HEALTH: waits until it is in sync with the last commit.
await_application() {
  until_true 420 is_synced_and "$@" || untrue "$1 is not Synced and $2: $(argo get "application/$1" --output json | jq -c '.status
    | [.conditions, .operationState.message, (.resources[]? | select(.status != "Synced" or (.health.status // "Healthy") != "Healthy"))]')"
  seen "$1 is Synced and $2 ($TOOK_MS ms)"
}
