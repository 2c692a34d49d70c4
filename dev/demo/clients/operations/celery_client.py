"""python3 celery_client.py KIND; see run.sh. A write succeeds when the worker has run the task."""
import sys
import time
import uuid
from pathlib import Path

import probe
from celery_app import touch


def write() -> None:
    result = Path(f"/tmp/task-{uuid.uuid4()}")
    touch.apply_async((str(result),), queue=sys.argv[1])
    for _ in range(30):
        time.sleep(0.1)
        if result.exists():
            result.unlink()
            return
    raise TimeoutError("no worker ran the task")


probe.run("Celery", "service", sys.argv[1], write)
