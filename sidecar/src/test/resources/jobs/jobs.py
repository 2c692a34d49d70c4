"""Runs the jobs of RealServersIT in gunicorn (wsgi) and uvicorn (asgi)."""
import asyncio
import json
import os
import time
from typing import Any, Callable


def start(body: bytes) -> float:
    """Runs the blocking part of a job, and returns the seconds that it still has to wait."""
    job = json.loads(body)
    kind, seconds = job["payload"]["kind"], job["payload"]["millis"] / 1000
    with open("starts", "a") as starts:
        starts.write(job["id"] + "\n")
    if kind == "RAISES":
        raise ValueError("no such mailbox")
    if kind == "CRASHES":
        os._exit(1)
    if kind in ("HANGS", "BLOCKS"):
        time.sleep(3600 if kind == "HANGS" else seconds)
    return seconds if kind == "WAITS" else 0


def wsgi(environ: dict[str, Any], respond: Callable[..., Any]) -> list[bytes]:
    time.sleep(start(environ["wsgi.input"].read()))
    respond("204 No Content", [])
    return []


async def asgi(scope: dict[str, Any], receive: Callable[..., Any], send: Callable[..., Any]) -> None:
    if scope["type"] != "http":
        return
    body, more = b"", True
    while more:
        message = await receive()
        body, more = body + message.get("body", b""), message.get("more_body", False)
    seconds = start(body)
    if seconds:
        await asyncio.sleep(seconds)
    await send({"type": "http.response.start", "status": 204, "headers": []})
    await send({"type": "http.response.body"})
