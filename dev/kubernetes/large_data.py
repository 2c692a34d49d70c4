"""The client of the case large-data. It reads the binding Secret NAME.json, and keeps its files, in the working directory.

large_data.py NAME fill | sizes | overwrite ROUND | lost ROUND [BATCHES]

A round overwrites each key at most once, so that no later write can hide a lost one.
"""

import base64
import json
import os
import socket
import ssl
import sys
import time
from pathlib import Path
from typing import Any

KEYS = 2_500_000
VALUE_BYTES = 440
ELEMENTS = 500_000
BATCH = 100
BATCHES_PER_SECOND = 20


class Redis:
    def __init__(self, name: str, timeout: float = 120) -> None:
        secret = json.loads(Path(f"{name}.json").read_text())["data"]
        binding = {key: base64.b64decode(value).decode() for key, value in secret.items()}
        tls = ssl.create_default_context(cadata=binding["ca.crt"])
        plain = socket.create_connection((binding["host"], int(binding["port"])), timeout)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket = tls.wrap_socket(plain, server_hostname=binding["host"])
        self.replies = self.socket.makefile("rb")
        self.call(b"AUTH", binding["username"].encode(), binding["password"].encode())

    def call(self, *words: bytes) -> Any:
        self.socket.sendall(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%b\r\n" % (len(word), word) for word in words))
        return self.reply()

    def reply(self) -> Any:
        line = self.replies.readline()
        if not line.endswith(b"\r\n") or line.startswith(b"-"):
            raise OSError(f"Redis replied {line!r}")
        if line.startswith(b"+"):
            return line[1:-2]
        number = int(line[1:])
        if line.startswith(b"*"):
            return [self.reply() for _ in range(number)]
        if line.startswith(b"$"):
            return self.replies.read(number + 2)[:-2] if number >= 0 else b""
        return number


def keys(first: int, count: int) -> list[bytes]:
    return [b"key:%d" % number for number in range(first, first + count)]


def write(redis: Redis, names: list[bytes], round_name: str) -> None:
    """Writes random values, which are as large in Redis's files as in memory."""
    value = f"{round_name}:".encode() + os.urandom(VALUE_BYTES)
    redis.call(b"MSET", *(word for name in names for word in (name, value[:VALUE_BYTES])))


def fill(redis: Redis) -> None:
    for first in range(0, KEYS, 5000):
        write(redis, keys(first, 5000), "fill")
        redis.call(b"WAIT", b"2", b"200")
    for first in range(0, ELEMENTS, 5000):
        names = keys(first, 5000)
        redis.call(b"HSET", b"hash", *(word for name in names for word in (name, os.urandom(60))))
        redis.call(b"ZADD", b"zset", *(word for name in names for word in (name[4:], name)))
        redis.call(b"RPUSH", b"list", *(os.urandom(100) for _ in names))
        redis.call(b"APPEND", b"string", os.urandom(300_000))


def sizes(redis: Redis) -> None:
    commands = [b"DBSIZE", b"HLEN hash", b"ZCARD zset", b"LLEN list", b"STRLEN string"]
    print(*(redis.call(*command.split()) for command in commands))


def overwrite(name: str, round_name: str) -> None:
    """Repeats each batch until it is acknowledged, and logs that time. Ends after a batch once ROUND.stop exists."""
    redis = None
    first = 0
    with open(f"{round_name}.log", "w", buffering=1) as log:
        while first < KEYS:
            time.sleep(1 / BATCHES_PER_SECOND)
            try:
                redis = redis or Redis(name, timeout=5)
                write(redis, keys(first, BATCH), round_name)
            except OSError:
                redis = None
                time.sleep(0.2)
                continue
            print(time.monotonic(), file=log)
            first += BATCH
            if Path(f"{round_name}.stop").exists():
                Path(f"{round_name}.done").touch()
                return
    sys.exit(f"the round {round_name} has run out of keys")


def lost(redis: Redis, round_name: str, batches: int) -> None:
    """Prints the period from the first to the last lost write in seconds, rounded up; 0 only if none is lost."""
    times = [
        float(line)
        for batch, line in enumerate(Path(f"{round_name}.log").read_text().split()[:batches])
        if not all(value.startswith(f"{round_name}:".encode()) for value in redis.call(b"MGET", *keys(batch * BATCH, BATCH)))
    ]
    print(int(times[-1] - times[0]) + 1 if times else 0)


def main(name: str, action: str, round_name: str = "", batches: str = "") -> None:
    if action == "overwrite":
        overwrite(name, round_name)
    elif action == "lost":
        lost(Redis(name), round_name, int(batches or KEYS))
    else:
        {"fill": fill, "sizes": sizes}[action](Redis(name))


if __name__ == "__main__":
    main(*sys.argv[1:])
