"""Makes Python-Markdown render the pages as GitHub does: anchors, alerts, lists and tables."""

import logging
import re
from collections import Counter

from markdown.extensions import Extension
from markdown.treeprocessors import Treeprocessor
from markdown_it import MarkdownIt

log = logging.getLogger("mkdocs.hooks.github_markdown")

GITHUB = MarkdownIt("commonmark").enable("table")
ALERT = re.compile(r"( *)> \[!(NOTE|TIP|IMPORTANT|WARNING|CAUTION)\]\s*$")
ADMONITIONS = {"NOTE": "note", "TIP": "tip", "IMPORTANT": "info", "WARNING": "warning", "CAUTION": "danger"}
LIST_MARKER = re.compile(r" *([-*+]|\d+[.)]) +")
BLOCKS = {"bullet_list_open", "ordered_list_open", "table_open", "fence", "blockquote_open", "heading_open"}
COMPARED_TAGS = re.compile(r"<(li|tr|td|h[1-6]|em|strong)[ >]")


def on_config(config):
    config.markdown_extensions.append(GitHubTables())


def on_page_markdown(markdown, page, config, files):
    config.mdx_configs["toc"]["slugify"] = github_slugs()
    page.meta["github_tags"] = count_tags(GITHUB.render(markdown))
    return "\n".join(admonitions(python_blocks(markdown)))


def on_page_content(html, page, config, files):
    expected, actual = page.meta["github_tags"], count_tags(html)
    if actual != expected:
        log.warning(
            "%s renders differently on GitHub, which has the additional elements %s and lacks %s; simplify the page's Markdown.",
            page.file.src_uri, dict(expected - actual), dict(actual - expected))


def count_tags(html):
    return Counter(COMPARED_TAGS.findall(html))


def github_slugs():
    """Returns the function that gives the headings of one page their anchors. A repeated heading gets a number."""
    used = set()

    def slugify(heading, separator):
        slug = anchor = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", separator)
        repeat = 0
        while anchor in used:
            repeat += 1
            anchor = f"{slug}-{repeat}"
        used.add(anchor)
        return anchor

    return slugify


def python_blocks(markdown):
    """Returns the lines with four spaces for each level of a list, and with empty lines around blocks."""
    lines = markdown.split("\n")
    tokens = GITHUB.parse(markdown)
    separated = set()
    for token in tokens:
        if token.type in BLOCKS:
            separated.update(token.map)
        if token.type == "fence" and token.info.strip():
            # GitHub ignores the words after the language, but Python-Markdown would not see a code block.
            lines[token.map[0]] = lines[token.map[0]].replace(token.info, token.info.split()[0])
    # Inner items come first, so that the outer item then shifts them as a whole.
    for item in reversed([token for token in tokens if token.type == "list_item_open"]):
        first, end = item.map
        marker = LIST_MARKER.match(lines[first])
        if marker:
            for number in range(first + 1, end):
                if lines[number].startswith(" " * marker.end()):
                    lines[number] = " " * (marker.start(1) + 4) + lines[number][marker.end():]
    result = []
    for number, line in enumerate(lines):
        if number in separated and result and result[-1].strip():
            if not (line.lstrip().startswith(">") and result[-1].lstrip().startswith(">")):
                result.append("")
            elif result[-1].strip() != ">":
                result.append(line[:line.index(">") + 1])
        result.append(line)
    return result


def admonitions(lines):
    """Yields the lines, with each alert as an admonition."""
    indent = None
    for line in lines:
        alert = ALERT.match(line)
        if alert:
            indent = alert[1]
            yield f'{indent}!!! {ADMONITIONS[alert[2]]} "{alert[2].title()}"'
        elif indent is not None and line.startswith(indent + ">"):
            yield indent + "    " + line[len(indent) + 1:].removeprefix(" ")
        else:
            indent = None
            yield line


class GitHubTables(Extension):
    def extendMarkdown(self, md):
        md.treeprocessors.register(UnescapePipes(md), "unescape_pipes", 10)


class UnescapePipes(Treeprocessor):
    """In a table, GitHub removes the backslash before a pipe even in code."""

    def run(self, root):
        for code in root.iterfind(".//table//code"):
            code.text = type(code.text)(code.text.replace("\\|", "|"))
