"""Hooks of MkDocs: links that leave docs/ lead to a generated page, or to the repository at ORDEAL_URL."""

import logging
import os
import re
from pathlib import Path

LINK = re.compile(r"\[([^\]]+)\]\((\.\./[^)#\s]+)(#[^)]*)?\)")
# The sources from which docs/build writes pages. In a clone, a link leads to the source.
GENERATED = {
    r"harness/verdict/src/test/findings/([\w.-]+)": r"findings/\1.html",
}
# A clone has no reference pages, so the text names the command. On the site it becomes a link.
HELP = re.compile(r"(?<!\[)`ordeal help (anomalies|faults|workloads)`")
log = logging.getLogger("mkdocs.hooks")


def on_config(config):
    config.repo_url = os.environ.get("ORDEAL_URL")
    config.repo_name = "Source"


def on_page_markdown(markdown, page, config, files):
    docs = Path(config.docs_dir)

    def replace(link):
        target = (docs / page.file.src_uri).parent.joinpath(link[2]).resolve()
        if target.is_relative_to(docs):
            return link[0]
        path = target.relative_to(docs.parent).as_posix()
        if not target.exists():
            log.warning("%s links to %s, which does not exist.", page.file.src_uri, path)
        for source, generated in GENERATED.items():
            if match := re.fullmatch(source, path):
                return f"[{link[1]}]({'../' * page.file.src_uri.count('/')}{match.expand(generated)})"
        if not config.repo_url:
            return f"{link[1]} (`{path}`)"
        return f"[{link[1]}]({config.repo_url}/blob/main/{path}{link[3] or ''})"

    top = "../" * page.file.src_uri.count("/")
    return HELP.sub(rf"[\g<0>]({top}reference/\1.md)", LINK.sub(replace, markdown))
