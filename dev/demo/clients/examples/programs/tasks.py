# Celery: python3 tasks.py sends a task, and celery --app tasks worker runs it.
# Needs TLS, and the binding Secret at /binding; see docs/clients.md.
import ssl
from pathlib import Path

from celery import Celery  # type: ignore[import]

app = Celery("tasks", broker=Path("/binding/uri").read_text())
app.conf.broker_use_ssl = {"ssl_ca_certs": "/binding/ca.crt", "ssl_cert_reqs": ssl.CERT_REQUIRED}
app.conf.broker_transport_options = {"socket_connect_timeout": 5, "socket_timeout": 5}
app.conf.broker_channel_error_retry = True  # otherwise a worker exits at the first READONLY


@app.task  # type: ignore[misc]
def greet(text: str) -> None:
    print(text)


if __name__ == "__main__":
    greet.delay("hello from Celery")
