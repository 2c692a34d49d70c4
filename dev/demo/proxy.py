# An HTTP CONNECT proxy through which the scenarios reach pods and Services of a remote cluster. It listens on the loopback address
# of its pod, so only kubectl port-forward can connect to it.
import asyncio
import contextlib


async def relay(reader, writer):
    with contextlib.suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
        writer.write_eof()


async def serve(client_reader, client_writer):
    with contextlib.closing(client_writer):
        request = await client_reader.readuntil(b"\r\n\r\n")
        host, _, port = request.split()[1].decode().rpartition(":")
        try:
            reader, writer = await asyncio.open_connection(host, int(port))
        except OSError:
            client_writer.write(b"HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n")
            return
        with contextlib.closing(writer):
            client_writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
            await asyncio.gather(relay(client_reader, writer), relay(reader, client_writer))


async def main():
    server = await asyncio.start_server(serve, "127.0.0.1", 3128)
    await server.serve_forever()


asyncio.run(main())
