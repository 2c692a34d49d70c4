"""What the tests share. ClientsIT starts their sidecar and Redis, and declares their policies."""

import os
import socket
import subprocess
import threading
import time
from contextlib import suppress
from urllib.parse import urlsplit

from redtier import Redtier

URL = os.environ["REDTIER_API_URL"]
redtier = Redtier()


def eventually(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "the condition did not become true"
        time.sleep(0.02)


def delete_in_redis(pattern):
    script = "for _, key in ipairs(redis.call('KEYS', ARGV[1])) do redis.call('DEL', key) end"
    subprocess.run(["redis-cli", "-u", os.environ["TEST_REDIS_URL"], "EVAL", script, "0", pattern], check=True, capture_output=True)


class Relay:
    """Forwards connections to the sidecar. It refuses them until `start`, and can lose responses."""

    def __init__(self, test):
        self.server = socket.socket()
        self.server.bind(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.server.getsockname()[1]}"
        self.sockets, self.connections, self.lose_next, self.silent = [], 0, False, False
        test.addCleanup(self.close)

    def start(self):
        self.server.listen()
        threading.Thread(target=self.accept, daemon=True).start()
        return self

    def accept(self):
        with suppress(OSError):
            while True:
                client = self.server.accept()[0]
                sidecar = socket.create_connection(("127.0.0.1", urlsplit(URL).port))
                self.connections += 1
                self.sockets += [client, sidecar]
                for ends in ((client, sidecar, False), (sidecar, client, True)):
                    threading.Thread(target=self.copy, args=ends, daemon=True).start()

    def copy(self, source, target, responses):
        with suppress(OSError):
            while data := source.recv(65536):
                if responses and self.lose_next:
                    self.lose_next = False
                    break
                if not self.silent:
                    target.sendall(data)
            target.shutdown(socket.SHUT_RDWR)

    def close(self):
        for end in (self.server, *self.sockets):
            with suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
            end.close()
