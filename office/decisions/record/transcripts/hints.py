"""What the council knows that helps to recognise a speech: names, places, the topic and terms."""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from hub.meeting.sitting.names import fold

if TYPE_CHECKING:
    from office.decisions.record.account import Account

# The glossary's terms that are spoken in the hall.
TERMS = (
    *("Hội đồng nhân dân", "Ủy ban nhân dân", "cử tri", "nghị quyết", "chất vấn", "tờ trình"),
    *("thẩm tra", "biểu quyết", "ngân sách", "Mặt trận Tổ quốc", "chủ tọa kỳ họp", "tổ đại biểu"),
    *("dự thảo nghị quyết", "báo cáo thẩm tra", "tiếp xúc cử tri", "kiến nghị của cử tri"),
    *("trả lời chất vấn", "giám sát chuyên đề", "lấy phiếu tín nhiệm", "Ban Pháp chế"),
)
TITLE_WORDS = 24
OWN_PLACES = 4


def hints_for(account: Account, speech: str, places: Iterable[str]) -> list[str]:
    """Return phrases that a speech may contain, the likeliest first."""
    record = next(entry for entry in account.export.speeches if entry.id == speech)
    speaker = account.people[record.person]
    item = account.items.get(record.item or "")
    group = next((entry.name for entry in account.export.groups if entry.id == speaker.group), "")
    return rank_hints(
        speaker.name,
        item.title if item else "",
        f"{group} {account.constituencies.get(speaker.id, '')} {speaker.title}",
        [person.name for person in account.export.people],
        list(places),
    )


def rank_hints(
    speaker: str, title: str, home: str, people: list[str], places: list[str]
) -> list[str]:
    """Return the hints in order: speaker, nearby places, topic, terms, people, other places.

    A place is nearby if the title or the speaker's `home` names it.
    """
    context = fold(f"{title} {home}")
    nearby = [place for place in places if fold(place.partition(" ")[2]) in context]
    topic = " ".join(title.split()[:TITLE_WORDS])
    ranked = (speaker, *nearby[:OWN_PLACES], topic, *TERMS, *people, *places)
    return list(dict.fromkeys(filter(None, ranked)))
