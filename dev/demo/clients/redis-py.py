"""redis-py: python3 redis-py.py service|sentinels|cluster"""
import sys
from pathlib import Path

from redis import Redis, RedisCluster
from redis.sentinel import Sentinel

# Where the pod has the Secret <cluster>-binding.
binding = {file.name: file.read_text() for file in Path("/binding").iterdir() if file.is_file()}
login = {"username": binding["username"], "password": binding["password"]}
tls = {"ssl": True, "ssl_ca_certs": "/binding/ca.crt", "ssl_check_hostname": True}


def service():
    return Redis(host=binding["host"], port=int(binding["port"]), **login, **tls)


def sentinels():
    address = (binding["sentinel-host"], int(binding["sentinel-port"]))
    return Sentinel([address], sentinel_kwargs={**login, **tls}, **login, **tls).master_for(binding["primary-name"])


def cluster():
    return RedisCluster(
        host=binding["host"], port=int(binding["port"]), dynamic_startup_nodes=False, require_full_coverage=True, **login, **tls
    )


connect = {"service": service, "sentinels": sentinels, "cluster": cluster}

if __name__ == "__main__":
    client = connect[sys.argv[1]]()
    client.set("greeting", "hello from redis-py")
    print(client.get("greeting").decode())
