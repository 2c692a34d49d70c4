#!/bin/sh
# The entrypoint of the image example/gateway: starts traefik, nginx or caddy in front of the Service hello.
# /etc/wiring has the unchanged output of kubectl redtier gateway. The rest is the least configuration that each gateway needs.
set -eu
APP=hello.shop.svc:8080
cd "$HOME"

case "$1" in
  traefik)
    cp /etc/wiring/traefik wiring.yaml
    cat >site.yaml <<EOF
http:
  routers:
    hello: {rule: "PathPrefix(\`/\`)", middlewares: [redtier-ratelimit-shop], service: hello}
  services:
    hello: {loadBalancer: {servers: [{url: "http://$APP"}]}}
EOF
    exec /opt/gateways/traefik --global.checkNewVersion=false --global.sendAnonymousUsage=false \
      --providers.file.directory="$HOME" --providers.file.watch=false --entryPoints.web.address="$LISTEN_ADDRESS:8000"
    ;;
  nginx)
    cat >nginx.conf <<EOF
daemon off;
pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path body;
  proxy_temp_path proxy;
  fastcgi_temp_path fastcgi;
  uwsgi_temp_path uwsgi;
  scgi_temp_path scgi;
  server {
    listen $LISTEN_ADDRESS:8000;
    include /etc/wiring/nginx;
    location / { proxy_pass http://$APP; }
  }
}
EOF
    exec /opt/gateways/nginx -e stderr -p "$HOME/" -c nginx.conf
    ;;
  caddy)
    cat >Caddyfile <<EOF
{
	admin off
	auto_https off
}
import /etc/wiring/caddy
http://:8000 {
	bind $LISTEN_ADDRESS
	import redtier-shop
	reverse_proxy $APP
}
EOF
    exec /opt/gateways/caddy run --config Caddyfile --adapter caddyfile
    ;;
esac
