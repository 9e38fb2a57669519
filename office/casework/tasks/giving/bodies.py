"""Finds in a Vietnamese sentence the body that is told to act, and those that co-operate."""

import re
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection

from office.casework.petitions.triage.phrases import PhraseMatch, TokenizedText
from office.casework.petitions.triage.suggestions import Guesser, own_level
from office.casework.tasks.giving.splitter import DIRECTIVE
from office.kit.council.profile import current_profile
from office.kit.tabular.words import normalize_text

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
_LONGER_NAME = re.compile(
    r" (các|cấp (xã|tỉnh|huyện)|tỉnh|thành (phố|ủy)|huyện|xã|phường|đặc khu|đảng|đăng ký đất"
    r"|công chứng|điều phối|đại diện|phẩm)\b"
)


def _usual_bodies() -> tuple[str, ...]:
    """Return the names of the bodies that every council of this level deals with."""
    profile = current_profile()
    if not profile.is_commune:
        return _USUAL
    with_level = ("UBND", "Thường trực HĐND", "Công an", "Ban Chỉ huy quân sự")
    return (
        *(f"{name} {profile.level_word}" for name in with_level),
        *("Thường trực HĐND", "Văn phòng HĐND và UBND", "Trạm Y tế"),
        "Trung tâm Phục vụ hành chính công",
    )


class Charge(NamedTuple):
    """Whom a sentence asks to do something, and what."""

    lead: str
    helping: list[str]
    work: str  # the sentence without those who are addressed


class Bodies:
    """Recognises the names of bodies in text. Create it once for many sentences."""

    def __init__(self, connection: Connection, today: date) -> None:
        self._guesser = Guesser(connection, today)
        self.directory = self._guesser.directory
        self._communes = [
            commune for commune in self.directory.places.by_id.values() if commune.exists(today)
        ]
        units = [unit.name for unit in self._guesser.units]
        usual = [
            *(subject.body for subject in self.directory.fields.values() if subject.body),
            *_usual_bodies(),
        ]
        self.names = sorted({*units, *usual}, key=normalize_text)
        known = (*units, *usual, *(f"UBND {commune.title}" for commune in self._communes))
        self._short = self.directory.short_names.keys() - set(known)
        self._phrases = [
            (normalize_text(spelling), spelling, name)
            for name in (*known, *sorted(self._short))
            for spelling in _spellings(name)
        ]

    def name_of(self, raw_value: str) -> str:
        """Return the name under which the office keeps a body.

        `UBND tỉnh` gives the unit `UBND tỉnh Hương Giang`, if the office keeps just one such.
        """
        result = self.directory.body(raw_value)
        longer = [
            unit.name for unit in self._guesser.units if unit.name.startswith(f"{raw_value} ")
        ]
        usual = not result["unit"] and raw_value in _usual_bodies() and len(longer) == 1
        return longer[0] if usual else str(result["body"])

    def named_in(self, words: str) -> list[PhraseMatch]:
        """Return each place in a text that names a body, with the body's name as its meaning."""
        bare = normalize_text(words)
        phrases = [(value, name) for key, value, name in self._phrases if key in bare]
        phrases += [(entry, entry) for entry in _INITIALS.findall(words)]
        phrase_matches = TokenizedText(words).find(phrases) if phrases else []
        return [
            phrase_match._replace(meaning=self.name_of(phrase_match.meaning))
            for phrase_match in phrase_matches
            if phrase_match.meaning not in self._short or _is_whole(phrase_match, words)
        ]

    def charge(self, words: str) -> Charge:
        """Return the lead, the co-operating bodies and the work that a sentence names.

        A body that is only mentioned, such as the one to be reported to, has no part in the task.
        """
        phrase_matches, masked = self.named_in(words), words
        for phrase_match in phrase_matches:
            masked = (
                masked[: phrase_match.start]
                + BODY * (phrase_match.end - phrase_match.start)
                + masked[phrase_match.end :]
            )

        def within(match: re.Match[str] | None) -> list[str]:
            """Return the bodies that are named inside a match."""
            return [
                entry.meaning
                for entry in phrase_matches
                if match and match.start() <= entry.start < match.end()
            ]

        opening = _OPENING.match(masked)
        addressed = within(opening) or within(_LEADING.search(masked))
        lead, *others = dict.fromkeys([*(addressed or [""]), *within(_HELPING.search(masked))])
        start = opening or _ASKING.match(masked)
        return Charge(lead, others, words[start.end() :] if start else words)

    def likely(self, words: str, place: str) -> list[str]:
        """Suggest leads for words that name none: a commune in them, or the usual body."""
        bare = normalize_text(text := f"{words} {place}")
        places = [
            (commune.name, commune.title)
            for commune in self._communes
            if normalize_text(commune.name) in bare
        ]
        results = [
            self.name_of(f"UBND {phrase_match.meaning}")
            for phrase_match in TokenizedText(text).find(places)
        ][:2]
        guess = self._guesser.guess(words, {})
        results.append(guess.bodies.get(own_level()) or self._guesser.usual_body(guess.field))
        return list(dict.fromkeys(filter(None, results)))


def _is_whole(match: PhraseMatch, words: str) -> bool:
    """Return whether a short name stands alone, and is not the start of a longer one.

    `Văn phòng` is the council's own office, but not in `Văn phòng Tỉnh ủy` or `văn phòng phẩm`.
    """
    rest = words[match.end :]
    return not (rest[:1] == " " and (rest[1:2].isupper() or _LONGER_NAME.match(rest)))


def _spellings(name: str) -> set[str]:
    """Return the ways to write a body's name, in full and abbreviated."""
    short = long = name
    for letters, words in _SHORT.items():
        short, long = short.replace(words, letters), long.replace(letters, words)
    kind, _, fields = name.partition(" ")
    if kind == "Ban" and " - " in fields:  # Ban KT-NS
        initials = [
            "".join(element[0] for element in value.split()).upper()
            for value in fields.split(" - ")
        ]
        return {name, short, long, *(f"Ban {value.join(initials)}" for value in ("-", " - ", ""))}
    return {name, short, long}
