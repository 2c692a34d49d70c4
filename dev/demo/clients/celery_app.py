"""Celery: celery --app celery_app worker"""
import ssl
from pathlib import Path

from celery import Celery

app = Celery(broker=Path("/binding/uri").read_text())
app.conf.broker_use_ssl = {"ssl_ca_certs": "/binding/ca.crt", "ssl_cert_reqs": ssl.CERT_REQUIRED}
app.conf.broker_channel_error_retry = True  # otherwise a worker exits at the first READONLY


@app.task
def touch(path: str) -> None:
    Path(path).touch()
