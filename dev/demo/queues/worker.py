"""A worker that rejects every job for good, and counts the runs of each ID."""
import json
import logging
import os
import threading
from collections import Counter
from http.server import BaseHTTPRequestHandler, HTTPServer

from redtier import DoNotRetry, Job, Redtier

ADDRESS = os.environ["LISTEN_ADDRESS"]
runs: list[str] = []
worker = Redtier().worker(host=ADDRESS)


@worker.handles("mails")
def reject(job: Job) -> None:
    runs.append(job.id)
    raise DoNotRetry("no such mailbox")


class Report(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        """Answers with the number of jobs for each number of runs, such as {"1": 5000}."""
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(Counter(Counter(runs).values())).encode())

    def log_message(self, *_: object) -> None:
        pass


# Each of the 10,000 failures would log a traceback.
logging.getLogger("redtier").disabled = True
threading.Thread(target=HTTPServer((ADDRESS, 8081), Report).serve_forever, daemon=True).start()
worker.run()
