"""Load the Vietnamese and English texts, and fill in their placeholders and plural forms."""

import os
import re
import tomllib
from collections.abc import Mapping
from contextvars import ContextVar
from functools import cache
from pathlib import Path
from typing import Any

from hub.catalogue.areas import Catalogue

LANGUAGES = ("vi", "en")
# As in "{count} {count:item|items}". hub/client/catalogue.ts reads the same syntax.
PLURAL_FORMS = re.compile(r"\{(?P<name>\w+):(?P<one>[^{}|]*)\|(?P<other>[^{}|]*)\}")
# Set for each page and job. It selects the texts in `levels.toml`.
council_level = ContextVar("council_level", default="")
# Set while the office works for the National Assembly delegation, which words some texts itself.
delegation_wording = ContextVar("delegation_wording", default=False)
DELEGATIONS_OWN = re.compile(r"delegation\.as_(?P<replaced>.+)")
# Set on the pages of a body's meeting. Those that it shares with the council's sessions, whose keys
# start as below, then say "meeting".
meeting_wording = ContextVar("meeting_wording", default=False)
SHARED_WITH_MEETINGS = re.compile(
    r"(archive|compare|documents|dossiers|intake|office|publishing|redaction|refusals|replay"
    r"|transcripts|words)\.|record\.event_|deadlines\.room_"
)
MEETING_WORDS = {
    "kỳ họp": "cuộc họp",
    "Kỳ họp": "Cuộc họp",
    "session": "meeting",
    "Session": "Meeting",
}
SESSION_WORD = re.compile(rf"(?<![{{\w])({'|'.join(MEETING_WORDS)})(?! HĐND)")


def catalogue(language: str) -> Catalogue:
    """Return all unfilled texts of a language by key, worded for the council's level."""
    read = _delegation_catalogue if delegation_wording.get() else _catalogue
    return read(language, council_level.get())


@cache
def _delegation_catalogue(language: str, level: str) -> Catalogue:
    own = {
        match["replaced"]: words
        for key, words in _catalogue(language, level).area("delegation").items()
        if (match := DELEGATIONS_OWN.fullmatch(key))
    }
    return Catalogue(language, {**level_texts(level, language), **own})


def for_level(name: str) -> str:
    """Return what the council's level has in place of a province's body, title or example."""
    return level_texts(council_level.get(), "names").get(name, name)


def is_offered(key: str) -> bool:
    """Return False for the label of a choice that the council's level does not have."""
    level = council_level.get()
    words = _levels()["levels"].get(level) if level else None
    return not words or key not in _levels()[words["texts"]].get("not_offered", ())


def level_variants(name: str) -> set[str]:
    """Return a name as every level has it."""
    return {name, *(level_texts(level, "names").get(name, name) for level in _levels()["levels"])}


@cache
def level_texts(level: str, table: str) -> Mapping[str, str]:
    """Return a level's replacements from one table of `levels.toml`: a language, or `names`."""
    words = _levels()["levels"].get(level) if level else None
    if not words:
        return {}
    word = words.get(table, words["vi"])
    texts = _levels()[words["texts"]][table]
    return {
        key: value.replace("$level", word).replace("$vi", words["vi"])
        for key, value in texts.items()
    }


@cache
def _levels() -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_name("levels.toml").read_text(encoding="utf-8"))


@cache
def _catalogue(language: str, level: str) -> Catalogue:
    if language not in LANGUAGES:
        raise LookupError(f"no catalogue in the language {language!r}")
    return Catalogue(language, level_texts(level, language))


def text(language: str, key: str, **values: object) -> str:
    """Return a filled text. An unknown key or a missing value raises `KeyError`."""
    pattern = catalogue(language)[key]
    if meeting_wording.get() and SHARED_WITH_MEETINGS.match(key):
        pattern = SESSION_WORD.sub(lambda match: MEETING_WORDS[match[0]], pattern)
    return fill(pattern, values) if "{" in pattern else pattern


def fill(pattern: str, values: Mapping[str, object]) -> str:
    """Choose the plural forms of a text and replace its placeholders."""
    return choose_plurals(pattern, values).format_map(values)


def choose_plurals(pattern: str, values: Mapping[str, object]) -> str:
    """Take the singular where the count is 1 or "1", and the plural for any other or none."""
    if "|" not in pattern:
        return pattern
    return PLURAL_FORMS.sub(
        lambda match: match["one" if str(values.get(match["name"])) == "1" else "other"], pattern
    )


def terminal_language(environment: Mapping[str, str] = os.environ) -> str:
    """Return "en" if the terminal's locale is English, otherwise "vi"."""
    names = ("NGHITRUONG_LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
    locale = next((environment[name] for name in names if environment.get(name)), "")
    return "en" if locale.startswith("en") else "vi"
