"""Tells what a sentence about force speaks of: the act itself, a part of it, or something else."""

import re
from collections.abc import Sequence
from typing import Literal, NamedTuple

from office.decisions.library.reading.dates import THIS_ACT
from office.decisions.library.reading.places import PLACES, places_in
from office.decisions.library.reading.relations import ANNEX, LONGEST_PART
from office.decisions.library.reading.sentences import Sentence
from office.decisions.library.sections import Section
from office.decisions.record.resolutions.text.application import OTHER_ACT
from office.sessions.documents.compare.clauses import Place

_JOINT = re.compile(r"(?:[ ,;:.()]|\b(?:và|nhưng|sẽ|được|chỉ|thì|đều|bắt đầu|chính thức)\b)*", re.I)
_TRAILING = re.compile(r"(?:,? (?:sẽ|được|chỉ|thì|đều|bắt đầu|chính thức)\b){0,4}[ ,:]*$", re.I)
_WHOLE = re.compile(
    r"(?:(?:hiệu lực|điều khoản)[^,:]{0,12}[:.]? |trừ [^;]*, |toàn bộ "
    r"|thời (?:gian|hạn) \w+ \w+ )?"
    rf"(?:{THIS_ACT}|(?:nghị quyết|quyết định)(?=$| (?:đã )?được h))(?P<rest>.*)"
    r"|(?:các |những )?(?:quy định|nội dung|điều|khoản| |,)+(?:khác|còn lại)\b.{0,30}",
    re.IGNORECASE,
)
# What may stand between the act and its verb: the day of adoption, or another predicate.
_BESIDE_WHOLE = re.compile(
    r"|.*(?: và|\d{4}|thông qua)|,? \(?(?:ngoại )?trừ [^;]*| và [^;]*kèm theo", re.IGNORECASE
)
_EXCEPTED = re.compile(rf"{PLACES.pattern}[^;]{{0,30}}\btrừ ", re.IGNORECASE)
_CLAUSE_START = re.compile(r"\b(?:riêng|trừ|trong đó|tuy nhiên)\b,? |; (?!điều|khoản|điểm)", re.I)
_ANNEXES = re.compile(
    r"\b(?:phụ lục|phụ biểu)(?: số)?(?: (?-i:[IVX]+|\d+)\b(?:(?:,| và) (?-i:[IVX]+|\d+)\b)*)?", re.I
)
_ATTACHED = re.compile(r"\bquy (?:định|chế)(?: này|\b(?! tại).{0,200}(?:kèm|hành) theo)", re.I)
_CHAPTERS = re.compile(r"\bchương ((?-i:[IVXL]+|\d+)\b(?:(?:,| và) (?-i:[IVXL]+|\d+)\b)*)", re.I)
_CHAPTER = re.compile(r"(?:Chương|CHƯƠNG) ([IVXL]+|\d+)\b")
_NARROWED = re.compile(
    r"\b(?:đối với (?!(?:các )?(?:quy định|điều|khoản|điểm))|mục [\dIVX]+\b)", re.I
)
# A list whose articles are not all of it, or a range of chapters.
_MIXED = re.compile(
    r"\b(?:điều \w+(?: [^;]{0,30}này)?(?: và|;) (?:các )?(?:chương [IVXL\d]+\b|(?:mức|nội dung"
    r"|quy định|chính sách|chế độ)\b(?!.*điều \d))"
    r"|chương [IVXL\d]+(?:(?:,| và|;) (?:các )?(?:điều|khoản|điểm) "
    r"|(?: đến (?:hết )?| ?[-–] ?)(?:chương )?(?-i:[IVXL]+|\d+)\b))",
    re.IGNORECASE,
)
_OTHER_ACT = re.compile(rf"{OTHER_ACT.pattern}|\d/(?:\d{{4}}/)?(?:NQ|QĐ)", re.IGNORECASE)
_THIS_ACT = re.compile(THIS_ACT, re.IGNORECASE)


class DatedSubject(NamedTuple):
    """What starts or ends.

    A "topic" is named by what it is about, so it may be a part of the act or not. "Application"
    is the time for which the act's rules are applied, which may begin after it takes effect.
    """

    kind: Literal["whole", "application", "part", "topic", "other"]
    part: str = ""
    places: Sequence[Place] = ()


APPLICATION = DatedSubject("application", "việc áp dụng")


def read_subject(
    words: str, sentence: Sentence, sections: Sequence[Section]
) -> DatedSubject | None:
    """Classify the words before a verb of force: the act, a part, a topic or another thing.

    Return None if they only join the verb to the one before it.
    """
    if _JOINT.fullmatch(words):
        return None
    words = _TRAILING.sub("", re.sub(r"^[ ,;.(]*(?:và )?", "", words))
    if re.fullmatch(r"thời (?:gian|điểm|hạn|kỳ)", words, re.IGNORECASE):
        return APPLICATION
    whole = _WHOLE.fullmatch(words)
    if whole and _BESIDE_WHOLE.fullmatch(whole["rest"] or ""):
        return DatedSubject("whole")
    if _EXCEPTED.match(words):
        return DatedSubject("topic", words[:LONGEST_PART])
    words = spell_out(_CLAUSE_START.split(words)[-1], sentence.place)
    if _OTHER_ACT.search(_THIS_ACT.sub("", words)) or words.endswith(" phải"):  # or a duty
        return DatedSubject("other")
    attached = bool(_ATTACHED.search(words)) or (sentence.annex > 0 and not _THIS_ACT.search(words))
    places, names = places_in(words), PLACES.findall(words)
    if not places and (chapters := list(_CHAPTERS.finditer(words))):
        numbers = {number for match in chapters for number in re.split(", | và ", match[1])}
        places, names = _articles_of(numbers, sections, attached), [match[0] for match in chapters]
    annexes = "; ".join(_ANNEXES.findall(words))
    is_regulation = _ATTACHED.search(words) and sections[-1].annex > 0
    is_vague = _NARROWED.search(words) or _MIXED.search(words)
    # Without an exact list of provisions, the words only describe a topic.
    if is_vague or not (places or annexes or is_regulation):
        return DatedSubject("topic", words[:1].lower() + words[1:LONGEST_PART])
    if places and annexes and not re.search(r"\d,? (?:của |tại )?phụ", words, re.IGNORECASE):
        return DatedSubject("topic", words[:1].lower() + words[1:LONGEST_PART])
    within = annexes or (ANNEX if attached else "")
    part = " của ".join(filter(None, ("; ".join(names)[:LONGEST_PART] if places else "", within)))
    return DatedSubject("part", part, places)


def spell_out(words: str, place: Place) -> str:
    """Replace "Điều này", "khoản này" and "điểm này" with the numbers of a place."""
    article = f"Điều {place.article}"
    clause = f"khoản {place.clause} {article}"
    point = f"điểm {place.point} {clause if place.clause else article}"
    for unit, number, name in zip(
        ("điều", "khoản", "điểm"), place, (article, clause, point), strict=True
    ):
        if number:
            words = re.sub(rf"(?<!thời )\b{unit} này", name, words, flags=re.IGNORECASE)
    return words


def _articles_of(chapters: set[str], sections: Sequence[Section], attached: bool) -> list[Place]:
    places, chapter = [], ""
    for section in (section for section in sections if bool(section.annex) == attached):
        if section.article and chapter in chapters:
            places.append(Place(section.article))
        for heading in filter(None, map(_CHAPTER.match, section.paragraphs)):
            chapter = chapter if section.article else heading[1]
    return places
