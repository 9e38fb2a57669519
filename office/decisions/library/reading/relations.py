"""Proposes what an act does to other acts, for a person to confirm."""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import accumulate

from msgspec import Struct
from msgspec.structs import replace

from office.decisions.library.reading.citations import Citation, find_citations
from office.decisions.library.reading.dates import plausible
from office.decisions.library.reading.issuers import PROVINCES, sole_issuer
from office.decisions.library.reading.places import DIVISIONS, PLACES, has_unread_places, places_in
from office.decisions.library.reading.provisions import (
    EXCEPTION,
    Target,
    order_in,
    passive_kind,
    targets_in,
)
from office.decisions.library.reading.sentences import blank_asides, split_sentences
from office.decisions.library.reading.timings import LENGTH, end_of, last_day
from office.decisions.library.sections import Section
from office.decisions.record.resolutions.text.effective_dates import date_at
from office.decisions.record.resolutions.text.fragments import mark_in
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.quotations import blank_quotations, quoted_positions

LONGEST_PASSAGE, LONGEST_PART = 1500, 270
ANNEX = "Quy định kèm theo"  # in a `part`, says that the places are not the act's own articles
_ACTS = r"(?:nghị quyết|quyết định|văn bản|nghị định|thông tư|luật)"
_LIST = re.compile(
    rf"{_ACTS}(?! này)|(?:quy định|nội dung|điều|khoản)\b.{{0,40}}\bsau\b|^\W*$", re.I
)
_ANNEXED_LIST = re.compile(r"phụ lục|danh mục|danh sách", re.IGNORECASE)
_WHOLE = re.compile(
    rf"(?:(?:cho|đối với|của|toàn bộ(?: nội dung)?|toàn phần|thi hành|các|\d+)\b ?)*"
    rf"(?:{_ACTS}.*|(?:bản )?quy (?:định|chế)\b.*(?:kèm|ban hành) theo)?",
    re.IGNORECASE,
)
_WORDING = re.compile(r"cụm từ|\btừ [“\"]|một số từ", re.IGNORECASE)
_IN_ANNEX = re.compile(r"\b(?:Quy (?:định|chế)|của quy (?:định|chế))\b.{0,300}(?:kèm|hành) theo")
_POSITION = re.compile(r" (?:vào )?(?:sau|trước) (?:điều|khoản|điểm) \w+", re.IGNORECASE)
_TOPIC = re.compile(r"(?:các )?(?:quy định|nội dung) ", re.IGNORECASE)
_NARROWED_DIVISION = re.compile(
    rf"(?:(?:{PLACES.pattern}|{DIVISIONS.pattern}).{{0,200}})?(?:{DIVISIONS.pattern})", re.I
)
_PARTLY = re.compile(r"một phần|một số (?:điều|nội dung)")
_OWN_DAY = re.compile(r"có hiệu lực[^,;]{0,30}? từ ")
# A bare "từ ngày …" after other words belongs to the title of the other act.
_FROM = re.compile(
    r"(?:(?:(?<!áp dụng )[Kk]ể|lực|thi hành|ND|\d|tỉnh|,) từ"
    rf"|(?:dân|ND) (?:tỉnh|thành phố) (?:{'|'.join(PROVINCES)}) từ"
    r"|(?<!\w )\bTừ|lực(?: thi hành)? vào|hết hiệu lực(?: thi hành)?) (?=ngày|\d)"
)
_SUSPENDED_FROM = re.compile(r"\b[Tt]ừ (?=ngày|\d)")
_UNTIL = re.compile(r"\bđến (?:hết (?=năm|tháng)|(?:hết )?(?=ngày|\d))")


class ProposedRelation(Struct, frozen=True):
    """A change that a text seems to make to another act.

    `kind` is amends, replaces, annuls or suspends. With a `part`, the rest is untouched.
    """

    kind: str
    citation: Citation
    passage: str
    part: str = ""
    places: list[Place] = []
    day: date | None = None  # if the text names one; else the day its own act takes effect
    until: date | None = None  # the last day of a suspension
    is_vague: bool = False  # its words may name more places, or fewer, than were read
    origins: list[tuple[Place, Place]] = []  # each acting provision, and the one that it changes
    part_length: int = 0  # how many letters before its citation may name the part
    lead_in: str = ""  # of the list in which it is an item


def relations_by_sentence(
    sections: Sequence[Section], effective: date | None
) -> dict[str, list[ProposedRelation]]:
    """Return what each sentence does to other acts. Bases and quoted wordings are not read."""
    found: dict[str, list[ProposedRelation]] = {}
    annexed = ""  # the sentence that leaves its list of acts to an annex
    first = next((at for at, section in enumerate(sections) if section.article), None)
    for section in sections[min(1, len(sections) - 1) if first is None else first :]:
        is_annex = section.annex > 0 and not section.article
        if annexed or not is_annex:
            reader = _SectionReader(annexed if is_annex else "")
            for sentence, relation in reader.read(section.paragraphs):
                found.setdefault(sentence, []).append(_with_last_day(relation, effective))
            annexed = annexed or reader.annexed
    return found


def merge_relations(found: Sequence[ProposedRelation], title: str) -> list[ProposedRelation]:
    """Return one relation for each act and kind, also for an act that only the title names."""
    numbers = {relation.citation.number or relation.citation.name for relation in found}
    titled = (relation for _, relation in _SectionReader("").read([title]))
    return _merge([*found, *(r for r in titled if r.citation.number not in {"", *numbers})])


class _SectionReader:
    """Reads the relations of one section, sentence by sentence.

    It remembers a lead-in for its list, and an amended act for the changes listed below it.
    """

    def __init__(self, lead_in: str) -> None:
        self.annexed = ""
        self._lead_in, self._listed, self._level = lead_in, _list_kind(lead_in), -1
        self._subject: ProposedRelation | None = None

    def read(self, paragraphs: Sequence[str]) -> Iterator[tuple[str, ProposedRelation]]:
        quoted = quoted_positions(paragraphs)
        for position, text in enumerate(paragraphs):
            if position in quoted or (text.isupper() and text[0] != "|"):
                continue
            level = mark_in(text)[0]
            if 0 < level <= self._level:
                self._lead_in = self._listed = ""
            for sentence in split_sentences(text):
                yield from ((sentence, found) for found in self._read_sentence(sentence, level))

    def _read_sentence(self, sentence: str, level: int) -> Iterator[ProposedRelation]:
        bare = blank_asides(sentence)
        has_verb = order_in(bare)[0] or passive_kind(bare)
        if not (has_verb or self._listed or self._subject):
            return
        targets = targets_in(bare, self._listed)
        lead_in = "" if has_verb else self._lead_in
        proposed = (_relation(target, sentence, bare, lead_in) for target in targets)
        for relation in accumulate(proposed, _with_shared_part):
            yield relation
            self._subject = relation if relation.kind == "amends" or relation.part else None
        if targets and has_verb and bare.endswith(";"):  # the list goes on in the next paragraph
            self._lead_in, self._listed, self._level = sentence, targets[-1].kind, level
        if targets or (find_citations(bare) and not bare.endswith(":")):
            return
        if self._subject and (change := _change(self._subject, sentence, bare)):
            yield change
        elif kind := _list_kind(bare):
            if _ANNEXED_LIST.search(sentence) and kind != "amends":
                self.annexed = sentence
            if not bare.endswith(".") or " sau" in bare or level == 1:
                self._lead_in, self._listed, self._level = sentence, kind, level


def changes_wording(words: str) -> bool:
    """Return whether words remove or replace a phrase, which only amends a provision."""
    return bool(_WORDING.search(words))


def _list_kind(sentence: str) -> str:
    """Return the kind of relation that a lead-in orders for its list, or "" if it is none."""
    kind, words = order_in(sentence)
    return (kind or passive_kind(sentence)) if _LIST.search(words) else ""


def _relation(target: Target, sentence: str, bare: str, lead_in: str) -> ProposedRelation:
    """Build the relation for a target, with its part, places, day and passage.

    `bare` is the sentence with filler in place of quotations and brackets.
    """
    kind, words, citation = target
    if changes_wording(words) or (kind == "replaces" and words.startswith(" một số")):
        kind = "amends"
    start = citation.start - len(words)
    if kind == "amends":
        words = _without_position(words)
        part = _named_places(words, in_annex=bool(_IN_ANNEX.search(words)))
    else:
        part = _part(sentence[start : citation.start]) or _exception(bare[citation.end :])
        if not part and _PARTLY.search(lead_in) and "toàn bộ" not in words.lower():
            part = "một phần"
    # The day on which this act takes effect is the default, and an exception has its own day.
    timing = _OWN_DAY.sub("", f"{lead_in[:LONGEST_PART]} {EXCEPTION.split(bare)[0]}")
    passage = sentence if citation.end < LONGEST_PASSAGE else f"… {sentence[start:]}"
    before_citation = f"{lead_in[:LONGEST_PART]} {bare[: citation.start]}"
    before_first_number = before_citation.partition("/")[0]
    from_day = _SUSPENDED_FROM if kind == "suspends" else _FROM
    ends_force = kind != "amends"
    is_vague = has_unread_places(words.rpartition(": ")[2], repealed=ends_force) or bool(
        ends_force and DIVISIONS.search(words) and _exception(bare[citation.end :])
    )
    return ProposedRelation(
        kind,
        replace(citation, issuer=citation.issuer or sole_issuer(before_first_number)),
        f"{lead_in[:LONGEST_PART]} {passage[:LONGEST_PASSAGE]}".strip(),
        part,
        places_in(words) if part else [],
        _day_after(from_day, timing) if ends_force else None,
        is_vague=is_vague,
        part_length=len(target.words),
        lead_in=lead_in,
    )


def _with_last_day(relation: ProposedRelation, effective: date | None) -> ProposedRelation:
    """Give a suspension the end that its passage names, as a day or as a length of time."""
    if relation.kind != "suspends":
        return relation
    words, first = EXCEPTION.split(blank_quotations(relation.passage))[0], relation.day or effective
    ends = [last_day(words[until.end() :]) for until in _UNTIL.finditer(words)]
    if first and not ends:
        ends = [end_of(length, first) for length in LENGTH.finditer(words)]
    last = ends[-1] if ends else None
    return replace(relation, until=last) if last and last >= (first or last) else relation


def guessed_repeal(sentence: str, words: str, citation: Citation) -> ProposedRelation:
    """Return the repeal of a cited act, or of the parts that the words before its number name."""
    places = places_in(words)
    named = _named_places(words, in_annex=bool(_IN_ANNEX.search(words))) if places else ""
    part = "; ".join(filter(None, (*_whole_divisions(words), named)))[:LONGEST_PART]
    is_vague = has_unread_places(words, repealed=True)
    return ProposedRelation("annuls", citation, sentence, part, places, is_vague=is_vague)


def _with_shared_part(before: ProposedRelation, relation: ProposedRelation) -> ProposedRelation:
    """Give a relation the part of the one before it, if that is named by its topic.

    Repealing "các quy định về phí tại A và B" leaves the rest of B in force too.
    """
    shared = _TOPIC.match(before.part) and not before.places and before.kind == relation.kind
    return replace(relation, part=before.part) if shared and not relation.part else relation


def _without_position(words: str) -> str:
    """Remove the words that say where something is inserted.

    Adding "Điều 2a vào sau Điều 2" leaves Điều 2 as it is.
    """
    return _POSITION.sub("", words)


def _named_places(words: str, *, in_annex: bool) -> str:
    """Return the places that the words name, written as a relation's `part`."""
    places = "; ".join(PLACES.findall(words))
    return " của ".join(filter(None, (places, ANNEX if in_annex else "")))


def _part(words: str) -> str:
    """Return the part of an act that the words before its citation name, or "" for all of it."""
    words = words.rpartition(": ")[2].strip(" ,:|")
    if _WHOLE.fullmatch(words) and not PLACES.search(words):
        return ""
    if PLACES.search(words) and _IN_ANNEX.search(words) and words.endswith("kèm theo"):
        return words
    return re.sub(
        r",?(?: (?:được |đã )?(?:quy định|ban hành|kèm theo|của|tại|trong|các)){1,4}$", "", words
    )


def _exception(rest: str) -> str:
    """Return "toàn bộ, trừ …" if the words after a citation exempt a part of that act.

    An exception for a transitional rule of the citing act exempts nothing.
    """
    clause = re.split(r"; (?!trừ|riêng)", rest)[0]
    words = clause[match.start() :].strip(",;(). ") if (match := EXCEPTION.search(clause)) else ""
    own_rule = re.search(r"(?:Điều|Điều \d+[^,;]{1,20}) này", words)
    return f"toàn bộ, {words}" if words and not own_rule else ""


def _day_after(pattern: re.Pattern[str], text: str) -> date | None:
    """Return the date after the pattern's last match."""
    days = [date_at(text, match.end()) for match in pattern.finditer(text)]
    return plausible(days[-1]) if days else None


def _change(subject: ProposedRelation, sentence: str, bare: str) -> ProposedRelation | None:
    """Return the change that a sentence makes to the act that an earlier one has named.

    An example is "Bãi bỏ Điều 12." in a list of amendments.
    """
    kind, words = order_in(_without_position(bare.partition(" như sau")[0]))
    kind = (
        kind or passive_kind(bare) or (subject.kind if PLACES.fullmatch(bare.rstrip(".;:")) else "")
    )
    places, divisions = places_in(words), _whole_divisions(words)
    if not kind or " này" in words or not (places or divisions):
        return None
    in_annex = bool(_IN_ANNEX.search(subject.passage.partition("/")[0]))
    named = _named_places(words, in_annex=in_annex) if places else ""
    part = "; ".join(filter(None, (*divisions, named)))
    if in_annex and not places and "phụ lục" not in part.lower():
        part = f"{part} của {ANNEX}"
    first = re.sub(r"^ ?(?:toàn bộ )?(?:các )?", "", words)
    if kind == "replaces" or not (PLACES.match(first) or DIVISIONS.match(first)):
        kind = "amends"
    is_vague = has_unread_places(words, repealed=kind != "amends")
    passage = sentence[:LONGEST_PASSAGE]
    return ProposedRelation(kind, subject.citation, passage, part, places, is_vague=is_vague)


def _whole_divisions(words: str) -> list[str]:
    """Return the chapters, sections and annexes that are not only the address of an article."""
    items = re.split(r"; | và (?![IVXL\d])", words)
    # With what narrows them: "Mục 2 Chương III" and "khoản 2 Mục II" are one name each.
    found = (_NARROWED_DIVISION.search(item) for item in items if not places_in(item))
    return [name[0] for name in found if name]


def _merge(relations: Iterable[ProposedRelation]) -> list[ProposedRelation]:
    """Combine the relations that have the same kind, act and day."""
    groups: dict[tuple[object, ...], list[list[ProposedRelation]]] = {}
    for relation in relations:
        cited = relation.citation
        acts = groups.setdefault((relation.kind, cited.number or cited.name, relation.day), [])
        if same := next((act for act in acts[:20] if _is_same(act[0].citation, cited)), None):
            same.append(relation)
        else:
            acts.append([relation])
    return [_combine(act) for acts in groups.values() for act in acts]


def _is_same(citation: Citation, other: Citation) -> bool:
    """Return whether two citations of one number agree on issuer and year, where given.

    Provinces that were merged have equal numbers.
    """
    pairs = (citation.issuer, other.issuer), (citation.year, other.year)
    return all(not (first and second) or first == second for first, second in pairs)


def _combine(relations: Sequence[ProposedRelation]) -> ProposedRelation:
    """Combine relations to one act into one. Ending the whole act overrides ending parts."""
    whole = [relation for relation in relations if not relation.part and relation.kind != "amends"]
    relations = whole or relations
    # A heading says "một số điều", and the clauses below it say which.
    exact = [mention for mention in relations if not _PARTLY.match(mention.part)]
    parts = dict.fromkeys(relation.part for relation in exact or relations if relation.part)
    places = dict.fromkeys(place for relation in exact for place in relation.places)
    citation = max(
        (mention.citation for mention in relations),
        key=lambda cited: bool(cited.issuer) + bool(cited.day),
    )
    part = "; ".join(part.removesuffix(f" của {ANNEX}") for part in parts if part != ANNEX)
    if len(part) > LONGEST_PART:
        part = f"{part[:LONGEST_PART].rpartition(' ')[0]}…"
    if part and any(part.endswith(ANNEX) for part in parts):
        part = f"{part} của {ANNEX}"
    return replace(relations[0], citation=citation, part=part, places=list(places))
