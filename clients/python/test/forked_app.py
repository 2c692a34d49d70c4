"""The app of test_gunicorn.py. It uses the client before gunicorn forks."""

import json
import os

from support import redtier

cache = redtier.cache("products")
cache.put("count", 0)


@cache.cached
def echo(path):
    return path


def app(environ, start_response):
    with redtier.lock("checkout", "count"):
        cache.put("count", cache.get("count") + 1)
    start_response("200 OK", [])
    return [json.dumps([echo(environ["PATH_INFO"]), os.getpid()]).encode()]
