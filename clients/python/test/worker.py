"""The worker of ClientWorkersIT. A job's payload says what its handler does."""

import multiprocessing
import os
import sys
import time

from redtier import DoNotRetry, JobLost, Redtier, RetryLater

worker = Redtier().worker()
postponed = set()


def say(*words):
    os.write(1, (" ".join(map(str, words)) + "\n").encode())


@worker.handles("mails")
@worker.handles("brief")
def handle(job):
    say("started", job.id, job.attempt)
    match job.payload:
        case "fail":
            raise OSError("no mailbox")
        case "reject":
            raise DoNotRetry("no address")
        case "postpone" if job.id not in postponed:
            postponed.add(job.id)
            raise RetryLater(0.5)
        case "unserializable":
            return object()
        case "progress":
            job.progress(33.3)
        case "read" if job.attempt == 1:
            sys.stdin.readline()
        case "long":
            time.sleep(45)
        case "hang":
            job.wait_lost()
            try:
                job.progress()
            except JobLost:
                say("lost", job.id, str(job.lost).lower())
            time.sleep(3600)
        case "fork":
            child = multiprocessing.get_context("fork").Process(target=lambda: (say("child", os.getpid()), time.sleep(3600)))
            child.start()
            child.join()
    return {"sent": job.id}


worker.run()
say("stopped")
