#!/bin/sh
# The entry point of the substitutes for the official server images. @NAME@ is redis or valkey, which is also the name of the user.
set -e
case ${1:-} in
  -* | *.conf) set -- @NAME@-server "$@" ;;
esac
case $(umask) in
  0022) umask 0077 ;;
esac
if [ "$1:$(id -u)" = @NAME@-server:0 ]; then
  chown -R @NAME@ .
  set -- setpriv --reuid @NAME@ --regid @NAME@ --clear-groups "$@"
fi
exec "$@"
