# shellcheck shell=bash
# The check that RBAC allows every request of the operator. Sourced by suite.sh, which defines audit_log for the cluster in use.

# The log of a cluster that was already up may have the requests of earlier runs.
start_audit() {
  AUDIT_START=$(audit_log | wc -l)
  : >"$SUITE/excused"
}

# excuse_operator_pods [LINE]: ignores the requests of the running operator pods after this line of the log; by default, after the
# current one. It is for pods of an earlier release, and for pods that are about to lose their permissions.
excuse_operator_pods() {
  operator_pods | jq -Rc --argjson line "${1:-$(audit_log | wc -l)}" '{pod: ., $line}' >>"$SUITE/excused"
}

# excuse_namespace NAMESPACE: ignores the requests of the running operator pods in a namespace where they are about to lose their
# permissions. Pods that start later have no excuse.
excuse_namespace() {
  operator_pods | jq -Rc --argjson line "$(audit_log | wc -l)" --arg namespace "$1" '{pod: ., $line, $namespace}' >>"$SUITE/excused"
}

# excuse_node_reads LINE: ignores the reads of Kubernetes nodes from that line of the log until now. With watchNamespaces the chart
# does not grant them, and the operator works without them.
excuse_node_reads() { jq -nc --argjson line "$1" --argjson last "$(audit_log | wc -l)" '{$line, $last}' >>"$SUITE/excused"; }

# Fails if the API server denied a request of the operator for lack of permissions, or has recorded no request.
check_audit_log() {
  local requests denied
  requests=$(audit_log | jq -Rc --argjson start "$AUDIT_START" --slurpfile excused "$SUITE/excused" 'input_line_number as $line
    | select($line > $start) | fromjson? | .user.extra["authentication.kubernetes.io/pod-name"][0] as $pod
    | .objectRef.namespace as $namespace
    | select(.objectRef.resource != "nodes" or all($excused[]; .last == null or $line <= .line or $line > .last))
    | select(all($excused[]; .last != null or .pod != $pod or $line <= .line or (.namespace and .namespace != $namespace)))')
  # Admission checks the permissions for owner references, and reports an ordinary 403.
  denied=$(jq -r 'select(.annotations["authorization.k8s.io/decision"] == "forbid"
      or (.responseStatus.code == 403 and (.responseStatus.message // "" | test("ownerRef"))))
    | "\(.verb) \(.requestURI | split("?")[0]): \(.responseStatus.message)"' <<<"$requests" | sort | uniq -c)
  if [ -z "$requests" ]; then
    say "The audit log has no request of the operator; check dev/kubernetes/audit-policy.yaml." >&2
    return 1
  elif [ -n "$denied" ]; then
    say "RBAC denied these requests of the operator; correct them or helm/redtier/templates/_rules.tpl:"$'\n'"$denied" >&2
    return 1
  fi
  say "RBAC denied none of the operator's $(wc -l <<<"$requests") requests."
}
