#!/bin/sh
# redis-cli: sh example.sh
# Needs TLS, and the binding Secret at /binding; see docs/clients.md.
set -eu
cd /binding
REDISCLI_AUTH=$(cat password)
export REDISCLI_AUTH

redis() {
  timeout 5 redis-cli -c --tls --cacert ca.crt --user "$(cat username)" -h "$(cat host)" -p "$(cat port)" "$@"
}

redis SET greeting "hello from redis-cli"
redis GET greeting
