"""Fills the parameters of a Zalo message template. No value reveals what a case is about."""

import re
from collections.abc import Mapping
from typing import Any

from hub.catalogue import LANGUAGES, catalogue, text
from hub.clock import localtime
from office.kit.council.profile import COUNCIL, current_profile
from office.kit.zalo.tables import ZaloMessage

LANGUAGE = LANGUAGES[0]  # Zalo approves a template in one language
USUAL_LENGTH = 30  # of a text parameter
NAMES = ("link", "code", "customer_name", "council", "notice_kind", "date")


def lengths_in(template: Mapping[str, Any]) -> dict[str, int] | None:
    """Return the maximum length of each parameter of a template, or None if it lists none."""
    if not isinstance(listed := template.get("listParams"), list):
        return None
    return {
        str(entry.get("name")): _max_length(entry) for entry in listed if isinstance(entry, dict)
    }


def _max_length(entry: Mapping[str, Any]) -> int:
    length = entry.get("maxLength")
    return length if isinstance(length, int) and length > 0 else USUAL_LENGTH


def fill(lengths: Mapping[str, int], message: ZaloMessage, name: str) -> dict[str, str]:
    """Return the values of the listed parameters, except the link.

    Each is cut to its length, because Zalo refuses a value that is too long.
    """
    council = current_profile().name or COUNCIL
    if len(council) > lengths.get("council", USUAL_LENGTH):
        council = council.replace(COUNCIL, "HĐND")
    values = {
        "code": message.token[:6].upper(),
        "customer_name": name or text(LANGUAGE, "zalo.unnamed"),
        "council": council,
        "notice_kind": _kind_label(message.occasion),
        "date": f"{localtime(message.at):%d/%m/%Y}",
    }
    return {key: _shorten(values[key], length) for key, length in lengths.items() if key in values}


def _kind_label(occasion: str) -> str:
    """Return the name of a message's kind, chosen by the first word of its occasion.

    An occasion starts with the name of the module or the event that it comes from.
    """
    words = catalogue(LANGUAGE)
    return words.get(f"zalo.kind_{re.split('[. ]', occasion)[0]}", words["zalo.kind_notice"])


def _shorten(value: str, length: int) -> str:
    return value if len(value) <= length else f"{value[: length - 1]}…"
