package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.sidecar.Servers.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts proxies that do the sidecar's job: one token bucket per user in Redis, asked for every request. To be closed. */
final class SharedLimitPeers implements AutoCloseable {
    /** The rate and the burst of each bucket, which no user reaches. */
    static final long PER_MINUTE = 60_000_000;

    /** Takes a token, and returns whether there was one, how many remain, and the milliseconds until the bucket is full. */
    private static final String TOKEN_BUCKET = """
            local capacity, per_micro = tonumber(ARGV[1]), tonumber(ARGV[1]) / tonumber(ARGV[2])
            local time = redis.call('TIME')
            local now = time[1] * 1000000 + time[2]
            local stored = redis.call('HMGET', KEYS[1], 'tokens', 'at')
            local tokens = stored[1] and math.min(capacity, stored[1] + (now - stored[2]) * per_micro) or capacity
            local allowed = tokens >= 1
            if allowed then tokens = tokens - 1 end
            local reset = math.ceil((capacity - tokens) / per_micro / 1000)
            redis.call('HSET', KEYS[1], 'tokens', tokens, 'at', now)
            redis.call('PEXPIRE', KEYS[1], reset + 1000)
            return {allowed and 1 or 0, math.floor(tokens), reset}
            """;

    /** Fails closed, so that a request without a decision ends the benchmark instead of improving its result. */
    private static final String NGINX = """
            load_module ROOT/usr/lib/nginx/modules/ndk_http_module.so;
            load_module ROOT/usr/lib/nginx/modules/ngx_http_lua_module.so;
            user %s;
            daemon off;
            worker_processes auto;
            pid nginx.pid;
            events { worker_connections 2048; }
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              lua_package_path "ROOT/usr/share/lua/5.1/?.lua;;";
              init_by_lua_block {
                redis = require "nginx.redis"
                script = [==[%s]==]
                sha = ngx.sha1_bin(script):gsub(".", function(byte) return ("%%02x"):format(byte:byte()) end)
              }
              upstream app { server 127.0.0.1:%s; keepalive 256; keepalive_requests 100000000; }
              server {
                listen 127.0.0.1:%s;
                keepalive_requests 100000000;
                location / {
                  access_by_lua_block {
                    local connection = redis:new()
                    connection:set_timeout(5000)
                    assert(connection:connect("%s", %s))
                    local key = "nginx:" .. ngx.var.http_x_user_id
                    local reply = connection:evalsha(sha, 1, key, "%7$s", "60000000")
                      or assert(connection:eval(script, 1, key, "%7$s", "60000000"))
                    connection:set_keepalive(60000, 256)
                    ngx.header["RateLimit-Policy"] = '"per-user";q=%7$s;w=60'
                    ngx.header["RateLimit"] = '"per-user";r=' .. reply[2] .. ";t=" .. math.ceil(reply[3] / 1000)
                    if reply[1] ~= 1 then return ngx.exit(429) end
                  }
                  proxy_http_version 1.1;
                  proxy_set_header Connection "";
                  proxy_set_header X-Forwarded-For $remote_addr;
                  proxy_pass http://app;
                }
              }
            }
            """;

    private static final String TRAEFIK = """
            http:
              routers:
                app: {rule: "PathPrefix(`/`)", service: app, middlewares: [per-user]}
              middlewares:
                per-user:
                  rateLimit:
                    average: %1$s
                    period: 1m
                    burst: %1$s
                    sourceCriterion: {requestHeaderName: X-User-Id}
                    redis: {endpoints: ["%2$s"]}
              services:
                app: {loadBalancer: {servers: [{url: "http://127.0.0.1:%3$s"}]}}
            """;

    private final Path directory;
    private final Server app;
    private final RedisProcess redis;
    private final Processes processes;

    SharedLimitPeers(Path directory, Server app, RedisProcess redis) {
        this.directory = directory;
        this.app = app;
        this.redis = redis;
        this.processes = new Processes(directory);
    }

    /** @param root has the unpacked Debian packages of nginx, its Lua module and its Redis client */
    Server nginxWithLua(Path root) throws IOException {
        int port = Processes.freePort();
        Path home = Files.createDirectories(directory.resolve("nginx-lua"));
        String user = System.getProperty("user.name");
        Files.writeString(
                home.resolve("nginx.conf"),
                NGINX.formatted(user, TOKEN_BUCKET, app.port(), port, redis.host(), redis.port(), PER_MINUTE)
                        .replace("ROOT", root.toString()));
        List<String> command = List.of(root + "/usr/sbin/nginx", "-e", "stderr", "-p", home + "/", "-c", "nginx.conf");
        return new Server(
                port, processes.start("nginx-lua", port, Map.of("LD_LIBRARY_PATH", libraries(root)), command));
    }

    private static String libraries(Path root) throws IOException {
        List<String> directories = new ArrayList<>();
        try (Stream<Path> found =
                Files.find(root, 3, (path, attributes) -> path.toString().endsWith("-linux-gnu"))) {
            found.forEach(path -> directories.add(path.toString()));
        }
        return String.join(":", directories);
    }

    /** Starts Traefik, which responds 404 until it has read its routes. */
    Server traefik(Path program) throws IOException {
        int port = Processes.freePort();
        Path routes = directory.resolve("traefik-routes.yaml");
        Files.writeString(routes, TRAEFIK.formatted(PER_MINUTE, redis.address(), app.port()));
        List<String> command = List.of(
                program.toString(),
                "--global.checkNewVersion=false",
                "--global.sendAnonymousUsage=false",
                "--entryPoints.web.address=127.0.0.1:" + port,
                "--entryPoints.web.transport.lifeCycle.graceTimeOut=1s",
                "--providers.file.filename=" + routes);
        return new Server(port, processes.start("traefik", port, Map.of(), command));
    }

    @Override
    public void close() {
        processes.close();
    }
}
