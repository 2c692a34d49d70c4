#!/usr/bin/env python3
"""enforce.py NODE API_SERVER PKI_DIRECTORY: keeps the nftables rules of a Kubernetes node equal to the NetworkPolicies.

It prints each feature that rules.py does not support, which fails the running test case. Any other error ends it, and the node.
"""
import http.client
import json
import queue
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Iterator

from rules import Object, pod_of, translate

PATHS = {"pods": "/api/v1/pods", "namespaces": "/api/v1/namespaces", "policies": "/apis/networking.k8s.io/v1/networkpolicies"}


def responses(server: str, tls: ssl.SSLContext, path: str) -> Iterator[Object]:
    connection = http.client.HTTPSConnection(server, context=tls, timeout=5)
    try:
        connection.connect()
        # A watch is silent while nothing changes. Keepalives notice a partition, after which retransmissions would be late.
        connection.sock.settimeout(None)
        connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option in socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT:
            connection.sock.setsockopt(socket.IPPROTO_TCP, option, 2)
        connection.request("GET", path)
        response = connection.getresponse()
        if response.status != http.HTTPStatus.OK:
            raise http.client.HTTPException(response.status)
        yield from map(json.loads, response)
    finally:
        connection.close()


def snapshots(server: str, tls: ssl.SSLContext, path: str) -> Iterator[list[Object]]:
    """Yields all objects of a kind after each change."""
    while True:
        try:
            listed = next(responses(server, tls, path))
            objects = {item["metadata"]["uid"]: item for item in listed["items"]}
            yield list(objects.values())
            for event in responses(server, tls, f"{path}?watch=true&resourceVersion={listed['metadata']['resourceVersion']}"):
                if event["type"] == "ERROR":
                    break
                uid = event["object"]["metadata"]["uid"]
                objects[uid] = event["object"]
                if event["type"] == "DELETED":
                    del objects[uid]
                yield list(objects.values())
        except (OSError, http.client.HTTPException, json.JSONDecodeError, StopIteration):
            time.sleep(1)


def enforce(node: str, server: str, pki: str) -> None:
    tls = ssl.create_default_context(cafile=f"{pki}/ca.crt")
    tls.load_cert_chain(f"{pki}/admin.crt", f"{pki}/admin.key")
    changes: queue.SimpleQueue[tuple[str, list[Object]] | Exception] = queue.SimpleQueue()

    def watch(kind: str) -> None:
        try:
            for objects in snapshots(server, tls, PATHS[kind]):
                changes.put((kind, objects))
        except Exception as error:
            changes.put(error)

    for kind in PATHS:
        threading.Thread(target=watch, args=[kind], daemon=True).start()
    known: dict[str, list[Object]] = {}
    applied = ""
    reported: list[str] = []
    while True:
        change = changes.get()
        if isinstance(change, Exception):
            raise change
        known[change[0]] = change[1]
        if len(known) < len(PATHS) or not changes.empty():
            continue
        namespaces = {item["metadata"]["name"]: item["metadata"].get("labels", {}) for item in known["namespaces"]}
        rules, problems = translate(node, known["policies"], [pod_of(pod) for pod in known["pods"]], namespaces)
        for problem in set(problems) - set(reported):
            print(f"unsupported: {problem}", flush=True)
        reported = problems
        if rules != applied:
            subprocess.run(["nft", "--file", "-"], input=rules, text=True, check=True)
            applied = rules


if __name__ == "__main__":
    enforce(*sys.argv[1:])
