# shellcheck shell=sh
# Starts a busy and an idle instance of each client: sh run.sh WAY... The ways are service, sentinels and cluster.
#
# The scenario writes the name of a round to /tmp/round. Each instance then writes until it succeeds, and prints the line
# "wrote ROUND|CLIENT|WAY|KIND". A busy instance also writes between the rounds, and an idle one does not.
cd /app/operations || exit
echo start >/tmp/round
# Netty would read /etc/hosts only once. Like the JVM, it now caches an address for 30 s.
java="java -Xmx192m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dio.netty.hostsFileRefreshInterval=30000000000"

# A failover during a request can crash phpredis in Cluster mode (SIGSEGV). Like PHP-FPM, this replaces the process.
supervise_php() {
  while :; do
    /opt/tools/phpredis/php phpredis.php "$@"
    [ "$? $1" = "139 cluster" ] || return
    echo "crashed $(cat /tmp/round)|phpredis|$1|$2"
  done
}

[ -z "$ONLY_NODE" ] || exec node clients.js "$@"
node clients.js "$@" &
python3 clients.py "$@" &
$java JavaClients "$@" &
# Spring Cloud Bindings, redis-cli, phpredis and Celery do not use the sentinels.
SERVICE_BINDING_ROOT=/bindings $java -cp '/opt/tools/spring-clients/classes:/opt/tools/spring-clients/*' Sessions "$1" &
for kind in busy idle; do
  sh redis-cli.sh "$1" $kind &
  supervise_php "$1" $kind &
  if [ "$1" = service ]; then
    export PYTHONPATH=/app:/opt/tools/celery/usr/lib/python3/dist-packages
    python3 -m celery --app celery_app worker --pool solo --queues $kind --hostname $kind >/tmp/celery-$kind.log 2>&1 &
    python3 celery_client.py $kind &
  fi
done
wait
