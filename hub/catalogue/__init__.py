"""Every word the hall sees or hears of, in Vietnamese and in English."""

from __future__ import annotations

import json
import os
from functools import cache
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping

LANGUAGES = ("vi", "en")
ROOT = Path(__file__).parents[2]
# A slice of the office keeps its words in its own folder.
WORD_FILES = (
    "hub/catalogue/{}/*.json",
    "office/*/words/{}.json",
    "office/*/*/words/{}.json",
    "portal/*/words/{}.json",
)


@cache
def catalogue(language: str) -> Mapping[str, str]:
    """All texts of one language by their keys, from all areas."""
    if language not in LANGUAGES:
        raise LookupError(f"no catalogue in the language {language!r}")
    texts: dict[str, str] = {}
    for pattern in WORD_FILES:
        for file in ROOT.glob(pattern.format(language)):
            texts |= json.loads(file.read_text(encoding="utf-8"))
    return MappingProxyType(texts)


def text(language: str, key: str, **values: object) -> str:
    """The text of a key with its `{placeholders}` filled; an unknown key is a bug and raises."""
    return catalogue(language)[key].format_map(values)


def spoken_language(environment: Mapping[str, str] = os.environ) -> str:
    """English where the terminal is set to English, else Vietnamese."""
    names = ("NGHITRUONG_LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
    chosen = next((environment[name] for name in names if environment.get(name)), "")
    return "en" if chosen.startswith("en") else "vi"
