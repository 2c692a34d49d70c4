"""python3 slot_gap.py PROGRAM [ARGUMENT...]: the program's client must recover from an incomplete slot map."""
import logging
import runpy
import sys
import time

from redis import Redis, RedisCluster  # type: ignore[import]
from redis.exceptions import RedisClusterException, RedisError  # type: ignore[import]

logging.disable()
sys.argv.pop(0)
client: RedisCluster = runpy.run_path(sys.argv[0], run_name="__main__")["client"]
admin = Redis(username="app", password="secret", ssl=True, ssl_ca_certs="/binding/ca.crt")
slot: int = client.keyslot("gap")

admin.execute_command("CLUSTER", "DELSLOTS", slot)
try:
    client.set("gap", "rejected")
except (RedisError, RedisClusterException):
    pass  # The client has read the slot map again.
else:
    sys.exit("Redis accepted a write to an unassigned slot")
admin.execute_command("CLUSTER", "ADDSLOTS", slot)
while admin.execute_command("CLUSTER INFO")["cluster_state"] != "ok":
    time.sleep(0.1)
client.set("gap", "accepted")
