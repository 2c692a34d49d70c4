"""The app and the clients of sidecar-memory. Most clients only hold a connection, so they need little CPU time.

Arguments: the sidecar's PID, the first port, seconds, seed, and optionally the kinds of load.
"""
import asyncio
import collections
import contextlib
import os
import pathlib
import random
import re
import socket
import sys
import time
import traceback

PID, FIRST_PORT, SECONDS, SEED = map(int, sys.argv[1:5])
PROXY, MANAGEMENT, API, APP = range(FIRST_PORT + 1, FIRST_PORT + 5)
# How long a client keeps its connection, on average.
HOLD = min(40, SECONDS / 2)
FAILURES = (OSError, asyncio.IncompleteReadError, asyncio.TimeoutError)
BROWSER = f"User-Agent: {'u' * 110}\r\nAccept: */*\r\nAccept-Language: en\r\nCookie: session={'c' * 1000}\r\n"
UPGRADE = "Upgrade: websocket\r\nConnection: Upgrade\r\n"
BLOCK = memoryview(bytes(8 << 20))
counts = collections.Counter()
peaks = collections.Counter()
clients = []
# Bounds the open files of this process while the sidecar is slow to accept.
connecting = collections.defaultdict(lambda: asyncio.Semaphore(50))


def small_socket():
    """With the segment size of loopback, the kernel would buffer megabytes for each slow peer."""
    sock = socket.socket()
    sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 16384)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    sock.setblocking(False)
    return sock


async def write_zeros(writer, size):
    for start in range(0, size, 65536):
        writer.write(BLOCK[start:min(size, start + 65536)])
        await writer.drain()


async def read_head(reader):
    return (await reader.readuntil(b"\r\n\r\n")).decode().lower()


async def read_body(reader, head):
    length = re.search(r"content-length: (\d+)", head)
    return await reader.readexactly(int(length[1]) if length else 0)


async def app(reader, writer):
    with contextlib.suppress(asyncio.CancelledError, *FAILURES), contextlib.closing(writer):
        while True:
            head = await read_head(reader)
            _, kind, *rest = head.split()[1].split("/")
            if kind == "live":
                writer.write(f"HTTP/1.1 101 Switching Protocols\r\n{UPGRADE}\r\n".encode())
                await write_zeros(writer, int(rest[0]))
            if kind in ("live", "hold"):
                return await reader.read()
            if kind == "upload":
                return await asyncio.sleep(HOLD)
            await read_body(reader, head)
            if kind == "_redtier":
                counts["delivered jobs"] += 1
                await asyncio.sleep(5 if clients else 0)
            size = int(rest[0]) if kind in ("pages", "download") else 0
            writer.write(f"HTTP/1.1 200 OK\r\nContent-Length: {size}\r\n\r\n".encode())
            await write_zeros(writer, size)


@contextlib.asynccontextmanager
async def send(line, headers="", port=PROXY, end="\r\n"):
    async with connecting[port]:
        with small_socket() as sock:
            await asyncio.get_running_loop().sock_connect(sock, ("127.0.0.1", port))
            reader, writer = await asyncio.open_connection(sock=sock.dup(), limit=4096)
    try:
        writer.write(f"{line} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\n{headers}{end}".encode())
        yield reader, writer
    finally:
        writer.transport.abort()


async def call(line, headers="", port=PROXY, body=b""):
    async with send(line, headers, port) as (reader, writer):
        writer.write(body)
        head = await asyncio.wait_for(read_head(reader), 30)
        return head, await read_body(reader, head)


async def hold(line, headers="", end="\r\n", upload=0):
    """Reads at most the head of the response, and keeps the connection."""
    async with send(line, headers, end=end) as (reader, writer):
        await write_zeros(writer, upload)
        status = (await read_head(reader))[9:12]
        counts["status " + status] += 1
        if status != "503":
            await asyncio.Future()


def add_job(size):
    return call("POST /v1/queues/mails/jobs", f"Redtier-Api: 1\r\nContent-Length: {size + 2}\r\n", API, b'"' + b"j" * size + b'"')


# The numbers of clients are at least twice the limits in docs/sidecar-reference.md#capacity.
KINDS = {
    "websockets": (8000, lambda rng: hold("GET /live/0", UPGRADE + BROWSER)),
    "cookies": (2600, lambda rng: hold(rng.choice(["GET /hold", "GET /download/0"]), f"Cookie: a={'c' * rng.randrange(4000, 30000)}\r\n")),
    "requests": (4200, lambda rng: hold("GET /hold", BROWSER)),
    "slow-heads": (500, lambda rng: hold("GET /hold", "Cookie: " + "c" * rng.randrange(30000), end="")),
    "slow-downloads": (500, lambda rng: hold("GET /download/4000000")),
    "slow-websockets": (200, lambda rng: hold("GET /live/4000000", UPGRADE)),
    "slow-hits": (100, lambda rng: hold("GET /pages/500000/0")),
    "uploads": (300, lambda rng: hold("POST /upload", f"Content-Length: {len(BLOCK)}\r\n", upload=len(BLOCK))),
    "jobs": (300, lambda rng: add_job(rng.choice([100] * 50 + [30_000] * 49 + [900_000]))),
    "hits": (1000, lambda rng: call(f"GET /pages/40000/{rng.randrange(500)}")),
}


async def client(kind, number):
    rng = random.Random(f"{SEED} {kind} {number}")
    # The kinds begin at different times, so the seed decides which of them gets the memory first.
    await asyncio.sleep((random.Random(f"{SEED} {kind}").random() / 4 + rng.random() / 2) * HOLD)
    while True:
        seconds = rng.uniform(0.5, 1.5) * HOLD
        end = asyncio.get_running_loop().time() + seconds
        with contextlib.suppress(*FAILURES):
            await asyncio.wait_for(KINDS[kind][1](rng), seconds)
        await asyncio.sleep(end - asyncio.get_running_loop().time())


async def metric(name):
    _, text = await call("GET /metrics", port=MANAGEMENT)
    return {labels: int(float(value)) for labels, value in re.findall(rf"^redtier_sidecar_{name}(\S*) (\S+)", text.decode(), re.M)}


async def sample():
    anonymous = re.search(r"RssAnon:\s*(\d+)", pathlib.Path(f"/proc/{PID}/status").read_text())
    now = {"anonymous MiB": int(anonymous[1]) >> 10, "reserved MiB": sum((await metric("memory_reserved_bytes")).values()) >> 20,
           "requests": (await metric("open_requests"))[""]}
    for name, value in now.items():
        peaks[name] = max(peaks[name], value)
    return now


async def eventually(what, test):
    for _ in range(90):
        with contextlib.suppress(*FAILURES):
            if await test():
                return print("ok  ", what, flush=True)
        await asyncio.sleep(1)
    sys.exit(f"FAIL {what}")


async def serves():
    async with send("GET /live/0", UPGRADE) as (reader, _):
        upgraded = " 101 " in await asyncio.wait_for(read_head(reader), 30)
    forwarded = await asyncio.gather(*(call("GET /download/1000") for _ in range(100)))
    return (upgraded and all(" 200 " in head for head, _ in forwarded)
            and "redtier; hit" in (await call("GET /pages/500000/0"))[0] and b'"added":true' in (await add_job(1))[1])


async def has_released_memory():
    now = await sample()
    return now["reserved MiB"] == now["requests"] == 0 and len(os.listdir(f"/proc/{PID}/fd")) < 300


async def main():
    listener = small_socket()
    listener.bind(("127.0.0.1", APP))
    await asyncio.start_server(app, sock=listener, backlog=4096)
    await eventually("the sidecar serves", serves)
    for page in range(500):
        await call(f"GET /pages/40000/{page}")
    clients[:] = [asyncio.create_task(client(kind, i)) for kind in sys.argv[5:] or KINDS for i in range(KINDS[kind][0])]
    start = time.monotonic()
    while (second := int(time.monotonic() - start)) < SECONDS:
        await asyncio.sleep(2)
        now = await sample()
        if second % 10 < 2:
            print(f"{second} s: {now}", flush=True)
    # wait_for can swallow a cancellation before Python 3.12.
    while clients:
        clients[:] = [task for task in clients if task.cancel()]
        await asyncio.sleep(0.1)
    shed = await metric("shed_total")
    print(f"peaks: {dict(peaks)}\nclients: {dict(counts)}\nshed: {shed}", flush=True)
    if not any(shed.values()):
        sys.exit("FAIL the sidecar shed no load")
    await eventually("the sidecar serves after the load", serves)
    await eventually("the sidecar has finished its jobs and released its memory and sockets", has_released_memory)


# asyncio.run would wait for thousands of clients after a failure.
try:
    asyncio.new_event_loop().run_until_complete(asyncio.wait_for(main(), SECONDS + 300))
except (Exception, SystemExit):
    traceback.print_exc()
    os._exit(1)
os._exit(0)
