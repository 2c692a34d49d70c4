# shellcheck shell=bash
# Gives one process a CPU quota as a kubelet does, because the embedded cluster ignores CPU limits. Sourced; needs root.

if [ -d /sys/fs/cgroup/cpu ]; then
  QUOTA_GROUP=/sys/fs/cgroup/cpu/redtier-quota-$$
else
  QUOTA_GROUP=/sys/fs/cgroup/redtier-quota-$$
fi

# Creates the cgroup, which is removed when the demo stops.
create_quota() {
  export ON_EXIT=remove_quota
  mkdir "$QUOTA_GROUP" && [[ -f $QUOTA_GROUP/cpu.max || -f $QUOTA_GROUP/cpu.cfs_quota_us ]]
}

# limit_cpu PROCESS MILLICORES
limit_cpu() {
  local file=$QUOTA_GROUP/cpu.max
  [ -f "$file" ] || file=$QUOTA_GROUP/cpu.cfs_quota_us
  # Microseconds in each period of 100 ms.
  echo $(($2 * 100)) >"$file" && echo "$1" >"$QUOTA_GROUP/cgroup.procs"
}

throttled_periods() { sed -n 's/^nr_throttled //p' "$QUOTA_GROUP/cpu.stat"; }

lift_quota() {
  local process
  for process in $(<"$QUOTA_GROUP/cgroup.procs"); do echo "$process" >"${QUOTA_GROUP%/*}/cgroup.procs" || :; done
}

remove_quota() { [ ! -d "$QUOTA_GROUP" ] || { lift_quota && rmdir "$QUOTA_GROUP"; } || :; }
