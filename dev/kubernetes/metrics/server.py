"""A stand-in for metrics-server: serves the pods of metrics.k8s.io from the kubelets' summaries. It runs in a pod.

It answers what the HorizontalPodAutoscaler asks, and checks no credentials.
"""
import http.server
import json
import os
import socket
import ssl
import urllib.parse
import urllib.request
from typing import Any

Object = dict[str, Any]
ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
GROUP = "metrics.k8s.io/v1beta1"
# The kubelet computes the CPU usage over its interval of collection.
WINDOW = "15s"


def read(path: str) -> Object:
    with open(f"{ACCOUNT}/token") as token:
        request = urllib.request.Request(f"https://kubernetes.default.svc{path}", headers={"Authorization": f"Bearer {token.read()}"})
    with urllib.request.urlopen(request, timeout=10, context=ssl.create_default_context(cafile=f"{ACCOUNT}/ca.crt")) as response:
        return dict(json.load(response))


def pod_metrics(pods: list[Object], summaries: list[Object]) -> list[Object]:
    """Leaves out the pods that have no complete sample yet, as metrics-server does."""
    samples = {sample["podRef"]["uid"]: sample.get("containers") for summary in summaries for sample in summary["pods"]}
    items = []
    for pod in pods:
        containers = samples.get(pod["metadata"]["uid"])
        if containers and all("usageNanoCores" in each.get("cpu", {}) and "workingSetBytes" in each.get("memory", {}) for each in containers):
            items.append({
                "metadata": {key: pod["metadata"].get(key) for key in ("name", "namespace", "labels")},
                "timestamp": min(each["cpu"]["time"] for each in containers),
                "window": WINDOW,
                "containers": [
                    {"name": each["name"], "usage": {"cpu": f"{each['cpu']['usageNanoCores']}n", "memory": str(each["memory"]["workingSetBytes"])}}
                    for each in containers]})
    return items


def answer(url: urllib.parse.SplitResult) -> Object | None:
    if url.path == f"/apis/{GROUP}":
        resource = {"name": "pods", "singularName": "", "namespaced": True, "kind": "PodMetrics", "verbs": ["list"]}
        return {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": GROUP, "resources": [resource]}
    if not (url.path.startswith(f"/apis/{GROUP}/") and url.path.endswith("/pods")):
        return None
    pods = read(f"/api/v1{url.path.removeprefix(f'/apis/{GROUP}')}?{url.query}")["items"]
    nodes = {pod["spec"]["nodeName"] for pod in pods if "nodeName" in pod["spec"]}
    summaries = [read(f"/api/v1/nodes/{node}/proxy/stats/summary?only_cpu_and_memory=true") for node in nodes]
    return {"kind": "PodMetricsList", "apiVersion": GROUP, "metadata": {}, "items": pod_metrics(pods, summaries)}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = answer(urllib.parse.urlsplit(self.path))
        if body is None:
            self.send_error(http.HTTPStatus.NOT_FOUND)
            return
        content = json.dumps(body).encode()
        self.send_response(http.HTTPStatus.OK)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)


class Server(http.server.ThreadingHTTPServer):
    address_family = socket.AF_INET6 if ":" in os.environ["POD_IP"] else socket.AF_INET


if __name__ == "__main__":
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("/files/tls.crt", "/files/tls.key")
    server = Server((os.environ["POD_IP"], 8443), Handler)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()
