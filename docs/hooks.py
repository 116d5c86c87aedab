"""Hooks of MkDocs: links that leave docs/ lead to the repository at ORDEAL_URL."""

import logging
import os
import re
from pathlib import Path

LINK = re.compile(r"\[([^\]]+)\]\((\.\./[^)#\s]+)(#[^)]*)?\)")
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
        if not config.repo_url:
            return f"{link[1]} (`{path}`)"
        return f"[{link[1]}]({config.repo_url}/blob/main/{path}{link[3] or ''})"

    return LINK.sub(replace, markdown)
