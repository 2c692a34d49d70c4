"""Runs jobs, and 20 readers of a cache, and reports both to the provider. With the argument "add", adds 1,200 jobs instead."""
import os
import sys
import threading
import time
from urllib.request import urlopen

from redtier import Job, NewJob, Redtier

POD = os.environ["POD_NAME"]
redtier = Redtier()
worker = redtier.worker(host=os.environ["LISTEN_ADDRESS"])


def provider(path: str) -> str:
    with urlopen(f"http://{os.environ['PROVIDER']}/{path}", timeout=30) as response:
        return str(response.read().decode())


@redtier.cache("rates").cached(key=str)
def rate(key: str) -> str:
    return provider(f"load/{POD}/{key}")


def read_until_recovery(reader: int) -> None:
    time.sleep(reader / 10)
    outcome = ""
    while outcome != "value-after":
        try:
            outcome = "value-" + rate(f"key-{reader % 5}")
        except Exception as error:
            print(repr(error), flush=True)
            outcome = "error"
        provider(f"read/{POD}-{reader}/{outcome}")
        time.sleep(2)


@worker.handles("mails")
def send(job: Job) -> None:
    provider(f"start/{POD}/{job.id}")
    # The scenario kills the worker that runs this job.
    time.sleep(300 if job.id == "mail-300" and job.attempt == 1 else 0.1)
    provider(f"sent/{POD}/{job.id}")


if sys.argv[1:] == ["add"]:
    redtier.queue("mails").add_all([NewJob({}, id=f"mail-{i}") for i in range(1200)])
else:
    for number in range(20):
        threading.Thread(target=read_until_recovery, args=(number,), daemon=True).start()
    worker.run()
