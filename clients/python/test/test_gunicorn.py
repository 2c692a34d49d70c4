import json
import os
import socket
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection

from support import eventually, redtier


class GunicornTest(unittest.TestCase):
    def test_forked_workers_get_their_own_responses_and_exclude_each_other(self):
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        options = ["--preload", "--workers", "3", "--threads", "2", "--bind", f"fd://{listener.fileno()}"]
        server = self.enterContext(subprocess.Popen(
            ["gunicorn", *options, "--chdir", os.path.dirname(__file__), "forked_app:app"], pass_fds=[listener.fileno()]))
        self.addCleanup(server.terminate)
        workers, paths = set(), []

        def get(path):
            connection = HTTPConnection(*listener.getsockname(), timeout=60)
            connection.request("GET", path)
            echoed, worker = json.load(connection.getresponse())
            connection.close()
            workers.add(worker)
            paths.append(path)
            self.assertEqual(echoed, path)

        with ThreadPoolExecutor(8) as pool:
            eventually(lambda: list(pool.map(get, [f"/{index}" for index in range(40)])) and len(workers) > 1)
        self.assertEqual(redtier.cache("products").get("count"), len(paths))
