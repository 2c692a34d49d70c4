# Visitors for the scenario "usage": visitors.py ADDRESS LOG shop|flood requests banners until it is terminated, and appends the
# status, the size and the Cache-Status of each response to LOG.
import http.client
import itertools
import sys
import threading
import time

address, log_path, role = sys.argv[1:]
log = open(log_path, "a", buffering=1)
lock = threading.Lock()
numbers = itertools.count()


def shop():
    """The same 40 banners, again and again."""
    return [f"/banner?id=shop-{next(numbers) % 40}"]


def flood():
    """A banner that nobody asks for twice, as with a timestamp in the URL, and one that everybody asks for."""
    return [f"/banner?id=once-{next(numbers)}", "/banner?id=front-page"]


def visit(paths):
    connection = http.client.HTTPConnection(address, timeout=30)
    while True:
        due = time.monotonic() + 0.125
        for path in paths():
            try:
                connection.request("GET", path)
                response = connection.getresponse()
                line = f"{response.status} {len(response.read())} {path} {response.getheader('Cache-Status')}"
            except (OSError, http.client.HTTPException) as error:
                connection.close()
                line = f"000 0 {path} {type(error).__name__}"
            with lock:
                log.write(line + "\n")
        time.sleep(max(0, due - time.monotonic()))


for _ in range(4 if role == "flood" else 1):
    threading.Thread(target=visit, args=[{"shop": shop, "flood": flood}[role]]).start()
