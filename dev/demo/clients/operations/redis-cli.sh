# shellcheck shell=sh
# sh redis-cli.sh WAY KIND; see run.sh. redis-cli connects anew for each command.
finished=
while sleep 1; do
  read -r round </tmp/round
  [ "$2" = busy ] || [ "$round" != "$finished" ] || continue
  if sh ../redis-cli.sh "$1" 2>&1 | grep -qx OK && [ "$round" != "$finished" ]; then
    echo "wrote $round|redis-cli|$1|$2"
    finished=$round
  fi
done
