"""Translates notices for pages and mail."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Any, Protocol

from hub.catalogue import catalogue, fill
from office.kit.council.modules import topics_off
from office.kit.council.workspace import (
    COUNCIL_WORK,
    call_in_workspace,
)
from office.kit.notices.rules import topic_of


class NoticeContent(Protocol):
    @property
    def key(self) -> str: ...

    @property
    def facts(self) -> Mapping[str, Any]: ...


def format_notice(notice: NoticeContent, language: str) -> tuple[str, str]:
    """Return a notice's headline and detail in a language.

    Missing texts and facts are tolerated, because notices outlive versions.
    """
    words = call_in_workspace(notice.facts.get("workspace", COUNCIL_WORK), catalogue, language)
    facts = defaultdict(lambda: "…", notice.facts)
    headline = words.get(notice.key, words["notices.title"])
    return fill(headline, facts), fill(words.get(f"{notice.key}_detail", ""), facts)


def topics(language: str) -> dict[str, str]:
    """Return the names of the topics: a slice gives its own as `<slice>.notice_topic`."""
    keys = sorted(key for key in catalogue(language) if key.endswith(".notice_topic"))
    return {
        topic_of(key): catalogue(language)[key] for key in keys if not key.startswith(topics_off())
    }
