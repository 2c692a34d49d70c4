"""Adds the files that are not in docs/: the other pages, Mermaid and the Javadoc. Also sets each page's search rank."""

import os
from pathlib import Path

from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File

ROOT = Path(__file__).resolve().parents[3]
JAVADOC_FONTS = "javadoc/resources/fonts/dejavu.css"
NO_JAVADOC = "<!doctype html><title>Javadoc</title><p>This site was built with --no-javadoc."


def on_files(files, config):
    if "DOCS_MERMAID" not in os.environ:
        raise PluginError("DOCS_MERMAID is not set; build the site with ./redtier docs.")
    for name, path in config.extra["outside_pages"].items():
        files.append(File.generated(config, name, abs_src_path=str(ROOT / path)))
    add_directory(files, config, os.environ["DOCS_MERMAID"], "assets/mermaid")
    if os.environ.get("DOCS_JAVADOC"):
        add_directory(files, config, os.environ["DOCS_JAVADOC"], "javadoc")
        # The style sheet of Debian's JDK imports fonts that it does not ship.
        if not files.get_file_from_path(JAVADOC_FONTS):
            files.append(File.generated(config, JAVADOC_FONTS, content=""))
    else:
        files.append(File.generated(config, "javadoc/index.html", content=NO_JAVADOC))


def add_directory(files, config, directory, prefix):
    for path in sorted(Path(directory).rglob("*")):
        if path.is_file():
            # MkDocs would render the Javadoc's license texts as pages.
            name = path.relative_to(directory).as_posix() + (".txt" if path.suffix == ".md" else "")
            files.append(File.generated(config, f"{prefix}/{name}", abs_src_path=str(path)))


def on_page_markdown(markdown, page, config, files):
    for boost, pages in config.extra["search_boost"].items():
        if page.file.src_uri in pages:
            page.meta["search"] = {"boost": boost}


def on_serve(server, config, builder):
    for path in config.extra["outside_pages"].values():
        server.watch(str(ROOT / path))
