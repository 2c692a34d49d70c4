"""Keeps the former addresses of pages and sections working, as dev/site/redirects.txt lists them."""

import html
import json
import logging
from collections import defaultdict
from pathlib import Path

from mkdocs.utils import write_file

log = logging.getLogger("mkdocs.hooks.redirects")

LIST = Path(__file__).resolve().parents[1] / "redirects.txt"
# The server never sees an anchor, so the browser has to choose the target.
SCRIPT = """<script>(moved => {
  function follow() {
    const target = moved[location.hash] ?? (moved[""] && moved[""].split("#")[0] + location.hash);
    if (target) location.replace(target);
  }
  follow();
  addEventListener("hashchange", follow);
})(%s)</script>"""

# For each old page, the new address by anchor. The empty anchor stands for a removed page.
moved: dict[str, dict[str, str]] = defaultdict(dict)


def on_config(config) -> None:
    moved.clear()
    for line in LIST.read_text().splitlines():
        if line and not line.startswith("#"):
            old, new = line.split()
            page, anchor = split(old)
            moved[page][anchor] = new


def on_env(env, config, files) -> None:
    def exists(address: str) -> bool:
        page, anchor = split(address)
        file = files.get_file_from_path(page)
        return file is not None and (not anchor or anchor[1:] in file.page.present_anchor_ids)

    for page, targets in moved.items():
        if not exists(page) and "" not in targets:
            log.warning("%s lists sections of the removed page %s; add a line for the page itself.", LIST.name, page)
        for anchor, target in targets.items():
            if exists(page + anchor):
                log.warning("%s redirects %s, which exists; remove the line.", LIST.name, page + anchor)
            if not exists(target):
                log.warning("%s redirects %s to %s, which does not exist; correct the line.", LIST.name, page + anchor, target)


def on_post_page(output: str, page, config) -> str:
    targets = moved.get(page.file.src_uri)
    return output.replace("</head>", script(targets) + "</head>", 1) if targets else output


def on_post_build(config) -> None:
    for page, targets in moved.items():
        if "" in targets:
            link = html.escape(url(targets[""]))
            text = f'<!doctype html><meta charset="utf-8"><title>Moved</title>{script(targets)}<a href="{link}">This page has moved.</a>'
            write_file(text.encode(), f"{config.site_dir}/{url(page)}")


def split(address: str) -> tuple[str, str]:
    page, separator, anchor = address.partition("#")
    return page, separator + anchor


def url(address: str) -> str:
    return address.replace(".md", ".html", 1)


def script(targets: dict[str, str]) -> str:
    return SCRIPT % json.dumps({anchor: url(target) for anchor, target in targets.items()})
