# SPDX-License-Identifier: Apache-2.0
"""Turns the manual into the input of the site's generator: stage.py DIRECTORY. Run it in the root of the tree.

The pages are written for GitHub, so that they read well without the site. This script bridges the differences:

- The navigation is the index, docs/README.md. A page that the index does not list is an error.
- What a page links to outside docs/ becomes a page under repository/, and so does what that links to.
- The search covers only the manual. The generator cannot rank the contributors' pages lower, so they are left out.
- Lists and tables get the form that Python-Markdown needs.
- Only the pages that have a diagram load Mermaid, and the search skips its source.
"""
import html
import json
import os
import re
import shutil
import sys
from pathlib import Path

from markdown_it import MarkdownIt

DOCS = Path("docs")
INDEX = DOCS / "README.md"
INTERNALS = DOCS / "internals"
CHANGELOG = Path("CHANGELOG.md")
MARKDOWN = MarkdownIt("commonmark").enable("table")
LINK = re.compile(r"(?<=\]\()(?![a-z]+:)[^)#\s]+(?=(#[^)\s]*)?\))")
DIAGRAM = re.compile(r"(?ms)^```mermaid\n(.*?)^```$")
UNSEARCHED = "---\nsearch: {exclude: true}\n---\n"


def read(file):
    return file.read_text(encoding="utf-8")


def is_pointer(page):
    """Whether a page only keeps an old path alive, because messages of a release name it."""
    return "This page has moved" in read(page)


def place(source):
    """The path of a file in the site."""
    if source.is_relative_to(DOCS):
        return source.relative_to(DOCS)
    # The generator skips hidden files, and takes a README for the index of its directory.
    name = "-".join(part.lstrip(".") for part in source.parts)
    return Path("repository", name.removesuffix(".md").replace("README", "readme") + ".md")


def as_markdown(source):
    if source.is_dir():
        files = sorted(file.name for file in source.iterdir() if file.is_file() and not file.name.startswith("."))
        return f"# {source}\n\n" + "".join(f"- [{name}]({name})\n" for name in files)
    if source.suffix == ".md":
        return read(source)
    return f"# {source}\n\n`````{source.suffix[1:] or 'text'}\n{read(source)}\n`````\n"


def with_site_links(source, text, found):
    """Rewrites the relative links outside code blocks, and adds their targets to `found`."""

    def rewrite(link):
        target = Path(os.path.normpath((source if source.is_dir() else source.parent) / link[0]))
        if not target.exists() or target.parts[:1] in ((), ("..",)):
            sys.exit(f"{source} links to {link[0]}, which is not a file of the repository")
        found.append(target)
        return os.path.relpath(place(target), place(source).parent)

    code = {line for token in MARKDOWN.parse(text) if token.type in ("fence", "code_block") for line in range(*token.map)}
    return "\n".join(line if number in code else LINK.sub(rewrite, line) for number, line in enumerate(text.split("\n")))


def with_strict_lists(text):
    """Indents the content of each list item by four spaces, and starts each of its blocks after a blank line."""
    lines = text.split("\n")
    indents = [0] * len(lines)
    starts = set()
    has_blocks = False
    tokens = MARKDOWN.parse(text)
    for previous, token in zip(tokens, tokens[1:]):
        if token.type == "list_item_open":
            first, end = token.map
            width = len(token.info + token.markup) + 1
            for number in range(first + 1, end):
                indents[number] += 4 - width
            # An item that follows a further block of the previous item would continue that block.
            if previous.type == "list_item_close" and has_blocks:
                starts.add(first)
            has_blocks = any(not line.strip() or line.lstrip().startswith("```") for line in lines[first:end])
        elif token.type in ("bullet_list_open", "ordered_list_open", "fence") and previous.type == "paragraph_close":
            starts.add(token.map[0])
    return "\n".join(
        ("\n" if number in starts and lines[number - 1].strip() else "") + (" " * indents[number] + line if line else "")
        for number, line in enumerate(lines)
    )


def with_plain_pipes(text):
    """GitHub needs a backslash before a pipe in the code of a table cell, and Python-Markdown would show it."""
    return re.sub(r"(?m)^\|.*", lambda row: re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row[0]), text)


def diagram(block):
    kind = block[1].split()[0]
    return f'<div class="diagram {html.escape(kind)}" data-search-exclude><pre class="mermaid">{html.escape(block[1])}</pre></div>'


def stage_page(source, pages, found):
    text = with_plain_pipes(with_strict_lists(with_site_links(source, as_markdown(source), found)))
    text, diagrams = DIAGRAM.subn(diagram, text)
    if diagrams:
        script = os.path.relpath("assets/mermaid/mermaid.min.js", place(source).parent)
        text += f'\n\n<script src="{script}"></script>\n'
    if not source.is_relative_to(DOCS) or source.is_relative_to(INTERNALS) or is_pointer(source):
        text = UNSEARCHED + text
    target = pages / place(source)
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_text(text, encoding="utf-8")


def sections():
    """The index's headings, each with the pages that begin the rows of its table."""
    found = {}
    for section in re.split(r"(?m)^## ", read(INDEX))[1:]:
        if rows := re.findall(r"(?m)^\| \[(.+?)\]\(([^)#]+\.md)\)", section):
            found[section.partition("\n")[0]] = rows
    return found


def navigation(manual):
    listed = {DOCS / page for rows in sections().values() for _, page in rows}
    if missing := [str(page) for page in manual if page not in listed and page != INDEX and not is_pointer(page)]:
        sys.exit(f"The navigation lacks {', '.join(missing)}. Add a row to a table of {INDEX}.")
    return [
        {"Home": INDEX.name},
        *({heading: [{title: page} for title, page in rows]} for heading, rows in sections().items()),
        {"Javadoc": "javadoc/index.html"},
        {"Changelog": str(place(CHANGELOG))},
    ]


def main(directory):
    pages = directory / "pages"
    manual = sorted(DOCS.rglob("*.md"))
    config = read(Path("site/mkdocs.yml")) + f"nav: {json.dumps(navigation(manual))}\n"
    shutil.copytree(DOCS, pages, dirs_exist_ok=True)
    shutil.copytree("site/assets", pages / "assets", dirs_exist_ok=True)
    (directory / "mkdocs.yml").write_text(config, encoding="utf-8")

    staged, found = set(), [*manual, CHANGELOG]
    while found:
        source = found.pop()
        if source not in staged and place(source).suffix == ".md":
            staged.add(source)
            stage_page(source, pages, found)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
