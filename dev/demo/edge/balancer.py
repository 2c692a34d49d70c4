"""A TCP load balancer that hides its clients: balancer.py ADDRESS PORT=TARGET...

Listens on each PORT of ADDRESS, and connects from ADDRESS to port 8000 of the TARGET.
"""
import asyncio
import functools
import sys

ADDRESS = sys.argv[1]


async def copy(reader, writer):
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    finally:
        writer.close()


async def forward(target, client_reader, client_writer):
    reader, writer = await asyncio.open_connection(target, 8000, local_addr=(ADDRESS, 0))
    await asyncio.gather(copy(client_reader, writer), copy(reader, client_writer), return_exceptions=True)


async def main():
    servers = []
    for route in sys.argv[2:]:
        port, target = route.split("=")
        servers.append(await asyncio.start_server(functools.partial(forward, target), ADDRESS, int(port)))
    await asyncio.gather(*(server.serve_forever() for server in servers))


asyncio.run(main())
