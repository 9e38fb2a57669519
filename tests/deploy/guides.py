"""The files of configuration that the guides show, as whoever follows them writes them."""

import re
from pathlib import Path

DOCS = Path(__file__).parents[2] / "docs/operate"
SHOWN = re.compile(r"^(?P<before>[^\n]*):\n```\w+\n(?P<text>.*?)^```$", re.MULTILINE | re.DOTALL)
NAMED = re.compile(r"`(/etc/[^`\s]+|settings\.toml)`")


def shown(guide: str) -> dict[str, str]:
    """Return the files of a guide: each is named last before the block that holds it."""
    found: dict[str, str] = {}
    for block in SHOWN.finditer((DOCS / guide).read_text(encoding="utf-8")):
        if names := NAMED.findall(block["before"]):
            found[names[-1]] = found.get(names[-1], "") + block["text"]
    return found
