"""A notice in its reader's language, alike in the page and in a mail."""

from collections import defaultdict
from typing import Any

from sqlalchemy import Row

from hub.catalogue import catalogue
from office.kit.notices.rules import topic_of


def lines_of(notice: Row[Any], language: str) -> tuple[str, str]:
    """Return headline and detail. Notices outlive versions, so missing words raise nothing."""
    words, facts = catalogue(language), defaultdict(lambda: "…", notice.facts)
    headline = words.get(notice.key, words["notices.title"])
    return headline.format_map(facts), words.get(f"{notice.key}_detail", "").format_map(facts)


def topics(language: str) -> dict[str, str]:
    """Return the names of the topics: a slice gives its own as `<slice>.notice_topic`."""
    named = sorted(key for key in catalogue(language) if key.endswith(".notice_topic"))
    return {topic_of(key): catalogue(language)[key] for key in named}
