"""Adds 1000 jobs in one call. Usage: add.py FIRST_NUMBER DELAY"""
import sys

from redtier import NewJob, Redtier

first, delay = int(sys.argv[1]), sys.argv[2]
jobs = [NewJob({"to": f"user{i}@example.com"}, id=f"mail-{i}", delay=delay) for i in range(first, first + 1000)]
print(len(Redtier(retry_for=30).queue("mails").add_all(jobs)))
