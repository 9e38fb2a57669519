"""Finds whom a sentence charges, and who is to co-operate."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from office.kit.tables.words import plain
from office.petitions.rules import Level
from office.petitions.triage.guessing import Guesser
from office.petitions.triage.phrases import Found, Said
from office.tasks.giving.cutting import DIRECTIVE

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection

# Every province has these, whether or not the office keeps them as units.
_USUAL = (
    *(
        f"{name} {level}"
        for name in ("UBND", "Văn phòng UBND", "Thường trực HĐND", "Công an", "Thanh tra")
        for level in ("tỉnh", "thành phố")
    ),
    *("Thường trực HĐND", "Văn phòng Đoàn ĐBQH và HĐND", "Ban Quản lý Khu kinh tế"),
    *("Sở Tư pháp", "Sở Ngoại vụ", "Sở Dân tộc và Tôn giáo", "Bảo hiểm xã hội tỉnh"),
)
_SHORT = {"UBND": "Ủy ban nhân dân", "HĐND": "Hội đồng nhân dân"}
_INITIALS = re.compile(r"\bSở [A-ZĐ]{2,}(?:[&-][A-ZĐ]+)*\b")
BODY = "\ue000"  # stands for each letter of a body's name; `tidy` leaves none in a text
_ONE = rf"(?:(?:giám đốc|chủ tịch|trưởng) )?{BODY}+"
_OTHERS = (
    r"(?:các )?(?:sở|ban(?! hành)|ngành|cơ quan|đơn vị|địa phương|tổ đại biểu)|(?:có )?liên quan|"
    r"đại biểu (?:hội đồng nhân dân|hđnd)(?: tỉnh| thành phố)?"
)
_LINKS = rf"và|cùng|với|chủ trì|phối hợp|có trách nhiệm|(?:chỉ đạo|giao)(?= {_ONE})"
_OPENING = re.compile(
    rf"(?:cử tri )?(?:(?:{DIRECTIVE}) (?={_ONE}))?{_ONE}"
    rf"(?:[,:]? (?:{_ONE}|(?:{_LINKS}|{_OTHERS})\b))*",
    re.I,
)
_ASKING = re.compile(r"(?:cử tri )?(?:đề nghị|yêu cầu) ", re.I)
_LEADING = re.compile(rf"{BODY}+(?= chủ trì)|(?:(?<=giao )|(?<=giao cho )){BODY}+", re.I)
_HELPING = re.compile(rf"phối hợp(?:,? (?:với|cùng|và|{BODY}+))+", re.I)


class Charge(NamedTuple):
    lead: str
    helping: list[str]
    work: str  # the sentence without those who are addressed


class Bodies:
    """Read once for many sentences."""

    def __init__(self, connection: Connection, today: date) -> None:
        self._guesser = Guesser(connection, today)
        self.directory = self._guesser.directory
        self._communes = [it for it in self.directory.places.by_id.values() if it.exists(today)]
        units = [it.name for it in self._guesser.units]
        usual = [*(it.body for it in self.directory.fields.values() if it.body), *_USUAL]
        self.names = sorted({*units, *usual}, key=plain)
        known = (*units, *usual, *(f"UBND {it.title}" for it in self._communes))
        self._phrases = [(plain(it), it, name) for name in known for it in _spellings(name)]

    def name_of(self, typed: str) -> str:
        """`UBND tỉnh` is the unit `UBND tỉnh Hương Giang`, if the office keeps just one such."""
        found = self.directory.body(typed)
        longer = [it.name for it in self._guesser.units if it.name.startswith(f"{typed} ")]
        usual = not found["unit"] and typed in _USUAL and len(longer) == 1
        return longer[0] if usual else str(found["body"])

    def named_in(self, words: str) -> list[Found]:
        bare = plain(words)
        phrases = [(it, name) for key, it, name in self._phrases if key in bare]
        phrases += [(it, it) for it in _INITIALS.findall(words)]
        found = Said(words).find(phrases) if phrases else []
        return [it._replace(meaning=self.name_of(it.meaning)) for it in found]

    def charge(self, words: str) -> Charge:
        """A body that is only spoken of, as the one to be reported to, has no part in the task."""
        named, masked = self.named_in(words), words
        for one in named:
            masked = masked[: one.start] + BODY * (one.end - one.start) + masked[one.end :]

        def within(match: re.Match[str] | None) -> list[str]:
            return [it.meaning for it in named if match and match.start() <= it.start < match.end()]

        opening = _OPENING.match(masked)
        addressed = within(opening) or within(_LEADING.search(masked))
        lead, *others = dict.fromkeys([*(addressed or [""]), *within(_HELPING.search(masked))])
        start = opening or _ASKING.match(masked)
        return Charge(lead, others, words[start.end() :] if start else words)

    def likely(self, words: str, place: str) -> list[str]:
        """For words that charge nobody: the commune they name, and who usually has the subject."""
        bare = plain(said := f"{words} {place}")
        places = [(it.name, it.title) for it in self._communes if plain(it.name) in bare]
        found = [self.name_of(f"UBND {it.meaning}") for it in Said(said).find(places)][:2]
        found.append(self._guesser.guess(words, {}).bodies[Level.PROVINCE])
        return list(dict.fromkeys(filter(None, found)))


def _spellings(name: str) -> set[str]:
    short = long = name
    for letters, words in _SHORT.items():
        short, long = short.replace(words, letters), long.replace(letters, words)
    kind, _, fields = name.partition(" ")
    if kind == "Ban" and " - " in fields:  # Ban KT-NS
        initials = ["".join(it[0] for it in one.split()).upper() for one in fields.split(" - ")]
        return {name, short, long, *(f"Ban {it.join(initials)}" for it in ("-", " - ", ""))}
    return {name, short, long}
