"""Resolves relative links as GitHub does, from the page's place in the repository.

A link to a file or a directory that is not part of the site leads to GitHub, or to a copy if the repository's URL is unknown.
"""

import html
import logging
import posixpath
import subprocess
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

from markdown.extensions import Extension
from markdown.treeprocessors import Treeprocessor
from mkdocs.utils import write_file

log = logging.getLogger("mkdocs.hooks.repository_links")

ROOT = Path(__file__).resolve().parents[3]


class RepositoryLinks(Extension):
    page = None

    def reset_site(self, config):
        self.repository = config.repo_url
        self.outside_pages = config.extra["outside_pages"]
        self.revision = git("rev-parse", "HEAD").strip()
        self.files = set(git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")[:-1])
        self.directories = {str(parent) for file in self.files for parent in Path(file).parents}
        self.linked = set()

    def extendMarkdown(self, md):
        # MkDocs checks the links at priority 0, and would not know the copies.
        md.treeprocessors.register(Rewrite(md, self.to_site), "site_links", 2)
        md.treeprocessors.register(Rewrite(md, lambda url: url.removeprefix("copy:")), "copy_links", -1)

    def to_site(self, url):
        link = urlsplit(url)
        if link.scheme or link.netloc or not link.path or link.path.startswith("/"):
            return url
        source = self.outside_pages.get(self.page, "docs/" + self.page)
        target = posixpath.normpath(posixpath.join(posixpath.dirname(source), unquote(link.path)))
        anchor = "#" + link.fragment if link.fragment else ""
        pages = {path: name for name, path in self.outside_pages.items()}
        if target in pages:
            return pages[target] + anchor
        if target not in self.files and target not in self.directories:
            log.warning("%s links to %s, which is not in the repository; correct the link.", source, url)
            return "copy:" + url
        if target.startswith("docs/") and target in self.files:
            return target.removeprefix("docs/") + anchor
        if self.repository:
            kind = "blob" if target in self.files else "tree"
            return f"{self.repository.rstrip('/')}/{kind}/{self.revision}/{quote(target)}{anchor}"
        self.linked.add(target)
        return "copy:" + copy_of(target)

    def write_copies(self, site):
        for target in self.linked:
            if target in self.files:
                self.write_source(site, target)
                continue
            files = sorted(file for file in self.files if file.startswith(target + "/") and (ROOT / file).is_file())
            for file in files:
                self.write_source(site, file)
            items = (f'<li><a href="../{copy_of(file)}">{html.escape(file.removeprefix(target + "/"))}</a>' for file in files)
            write_copy(site, target, f"<ul>{''.join(items)}</ul>")

    def write_source(self, site, file):
        write_copy(site, file, f"<pre>{html.escape((ROOT / file).read_text(errors='replace'))}</pre>")


class Rewrite(Treeprocessor):
    def __init__(self, md, rewrite):
        super().__init__(md)
        self.rewrite = rewrite

    def run(self, root):
        for tag, attribute in (("a", "href"), ("img", "src")):
            for element in root.iterfind(f".//{tag}[@{attribute}]"):
                element.set(attribute, self.rewrite(element.get(attribute)))


def git(*arguments):
    return subprocess.run(["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout


def copy_of(path):
    """Returns the URL of a copy. All copies are in one directory, and no name starts with a dot."""
    return "source/" + quote("-" + path.replace("/", "--")) + ".html"


def write_copy(site, path, body):
    title = html.escape(path)
    head = f'<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{title}</title>'
    write_file(f"{head}<h1>{title}</h1>{body}".encode(), f"{site}/{unquote(copy_of(path))}")


links = RepositoryLinks()


def on_config(config):
    links.reset_site(config)
    config.markdown_extensions.append(links)


def on_page_markdown(markdown, page, config, files):
    links.page = page.file.src_uri


def on_post_build(config):
    links.write_copies(config.site_dir)
