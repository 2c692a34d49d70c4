"""Adds 1000 jobs in one call of the local API. Usage: add.py FIRST_NUMBER DELAY"""
import json
import os
import sys
import time
import urllib.request

first, delay = int(sys.argv[1]), sys.argv[2]
jobs = [{"id": f"mail-{i}", "delay": delay, "payload": {"to": f"user{i}@example.com"}} for i in range(first, first + 1000)]
request = urllib.request.Request(
    f"{os.environ['REDTIER_API_URL']}/v1/queues/mails/bulk", json.dumps({"jobs": jobs}).encode(), {"Redtier-Api": "1"})
# The jobs have IDs, so a call that found Redis unavailable is safe to repeat.
for attempt in range(1, 31):
    try:
        print(len(json.load(urllib.request.urlopen(request))["jobs"]))
        break
    except urllib.error.HTTPError as error:
        if error.code != 503 or attempt == 30:
            raise
        time.sleep(1)
