"""A worker that runs one job at a time. It rejects every job for good, and counts the runs of each ID."""
import json
import os
from collections import Counter
from http.server import BaseHTTPRequestHandler, HTTPServer

runs: Counter[str] = Counter()


class Jobs(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        if self.headers.get("Authorization") != f"Bearer {os.environ['REDTIER_JOB_TOKEN']}":
            return self.send_error(403)
        runs[json.loads(self.rfile.read(int(self.headers["Content-Length"])))["id"]] += 1
        self.send_response(422)
        self.send_header("Redtier-Retry", "false")
        self.end_headers()
        self.wfile.write(b"no such mailbox")

    def do_GET(self) -> None:
        """Answers with the number of jobs for each number of runs, such as {"1": 5000}."""
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(Counter(runs.values())).encode())

    def log_message(self, *_: object) -> None:
        pass


HTTPServer((os.environ["LISTEN_ADDRESS"], 8081), Jobs).serve_forever()
