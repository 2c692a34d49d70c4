#!/bin/sh
# The entrypoint of the image example/gateway: starts traefik, nginx or caddy in front of the Service hello.
# /etc/wiring has the unchanged output of kubectl redtier gateway. The rest is the least configuration that each gateway needs.
# Port 8000 has the check, port 8001 the check and a login, and port 8002 neither.
set -eu
APP=hello.shop.svc:8080
# The bcrypt hash of the password "demo".
# shellcheck disable=SC2016
HASH='$2b$04$9hAG/dkvdbBz36NofIcQGe4Hv2Lg6NYb8zOXbbxlU351fAigqiwz6'
cd "$HOME"

case "$1" in
  traefik)
    cp /etc/wiring/traefik wiring.yaml
    cat >site.yaml <<EOF
http:
  routers:
    hello: {rule: "PathPrefix(\`/\`)", entryPoints: [web], middlewares: [redtier-ratelimit-shop], service: hello}
    login: {rule: "PathPrefix(\`/\`)", entryPoints: [login], middlewares: [redtier-ratelimit-shop, login], service: hello}
    unchecked: {rule: "PathPrefix(\`/\`)", entryPoints: [unchecked], service: hello}
  middlewares:
    login: {basicAuth: {users: ["ann:$HASH"]}}
  services:
    hello: {loadBalancer: {servers: [{url: "http://$APP"}]}}
EOF
    exec /opt/gateways/traefik --global.checkNewVersion=false --global.sendAnonymousUsage=false \
      --providers.file.directory="$HOME" --providers.file.watch=false --entryPoints.web.address="$LISTEN_ADDRESS:8000" \
      --entryPoints.login.address="$LISTEN_ADDRESS:8001" --entryPoints.unchecked.address="$LISTEN_ADDRESS:8002"
    ;;
  nginx)
    printf 'ann:%s\n' "$HASH" >users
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
  server {
    listen $LISTEN_ADDRESS:8001;
    auth_basic shop;
    auth_basic_user_file $HOME/users;
    include /etc/wiring/nginx;
    location / { proxy_pass http://$APP; }
  }
  server {
    listen $LISTEN_ADDRESS:8002;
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
http://:8001 {
	bind $LISTEN_ADDRESS
	basicauth {
		ann $HASH
	}
	import redtier-shop
	reverse_proxy $APP
}
http://:8002 {
	bind $LISTEN_ADDRESS
	reverse_proxy $APP
}
EOF
    exec /opt/gateways/caddy run --config Caddyfile --adapter caddyfile
    ;;
esac
