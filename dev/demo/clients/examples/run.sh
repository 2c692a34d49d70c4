# shellcheck shell=sh
# sh run.sh TOOLS FILE: copies an example of docs/clients.md to an empty directory, and runs it with the libraries in TOOLS.
set -eu
tools=$1 file=$2
directory=$(mktemp -d)
cp "$(dirname "$0")/programs/$file" "$directory"
cd "$directory"

case $file in
  tasks.py)
    export PYTHONPATH="$tools/celery/usr/lib/python3/dist-packages"
    python3 "$file"
    python3 -m celery --app tasks worker --pool solo >worker.log 2>&1 &
    worker=$!
    until grep -s 'hello from' worker.log; do
      kill -0 "$worker" || { cat worker.log && exit 1; }
      sleep 1
    done
    kill "$worker"
    wait "$worker"
    ;;
  *.sh) exec sh "$file" ;;
  *.py) exec env PYTHONPATH="$tools/redis-py/usr/lib/python3/dist-packages" python3 "$file" ;;
  *.mjs) ln -s "$tools/node-clients/node_modules" . && exec node "$file" ;;
  *.java) exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$tools/java-clients/*" "$file" ;;
  *.php) exec "$tools/phpredis/php" "$file" ;;
  *) echo "No command runs $file; add one to $0." >&2 && exit 2 ;;
esac
