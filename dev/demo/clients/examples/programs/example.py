# redis-py: python3 example.py
# Needs TLS, and the binding Secret at /binding; see docs/clients.md.
from pathlib import Path

from redis import Redis, RedisCluster  # type: ignore[import]

binding = {file.name: file.read_text() for file in Path("/binding").iterdir() if file.is_file()}
options = dict(
    host=binding["host"], port=int(binding["port"]),
    username=binding["username"], password=binding["password"],
    ssl=True, ssl_ca_certs="/binding/ca.crt", ssl_check_hostname=True,
    socket_connect_timeout=5, socket_timeout=5,
)
if binding["mode"] == "Cluster":
    client = RedisCluster(dynamic_startup_nodes=False, require_full_coverage=True, **options)
else:
    client = Redis(**options)

client.set("greeting", "hello from redis-py")
print(client.get("greeting").decode())
