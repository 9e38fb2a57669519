"""Reads everything that the register keeps about an act from its paragraphs."""

import re
from collections.abc import Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from office.decisions.library.reading import dates
from office.decisions.library.reading.citations import (
    Citation,
    find_citations,
    kind_of_number,
    year_of_number,
)
from office.decisions.library.reading.contents import without_contents
from office.decisions.library.reading.file_names import is_named_draft, number_in_name, stem_of
from office.decisions.library.reading.force import read_force, statements_on_itself
from office.decisions.library.reading.guesses import guess_relations
from office.decisions.library.reading.heading import read_act_heading
from office.decisions.library.reading.issuers import issuer_at, issuer_of_number
from office.decisions.library.reading.numbering import NUMBERING_DOUBTS, numbering_faults
from office.decisions.library.reading.origins import Origins
from office.decisions.library.reading.paragraphs import standard_heading
from office.decisions.library.reading.part_dates import PartDate
from office.decisions.library.reading.periods import read_period
from office.decisions.library.reading.questions import Question
from office.decisions.library.reading.relations import ProposedRelation, merge_relations
from office.decisions.library.reading.titles import sentence_case
from office.decisions.library.sections import Section, split_sections
from office.decisions.record.resolutions.text.fragments import tidy

DOUBTS = (
    "draft",
    "no_number",
    "no_issuer",
    "no_day",
    "no_title",
    "no_articles",
    *NUMBERING_DOUBTS,
    "number_mismatch",  # the number disagrees with the file's name or the year of adoption
    "number_from_annex",  # only an annex gives it, and their labels are often misprinted
    "relation_unclear",  # the title amends or repeals, but the text names no act
    "force_unclear",  # a sentence about taking or losing effect was not understood
)
_ATTACHED = re.compile(r"\((?:ban hành )?kèm theo [^()]*", re.IGNORECASE)
_ACTS_ON_OTHERS = re.compile(
    r"(?:về việc |về )?(?:sửa đổi|bãi bỏ|hủy bỏ|thay thế).*(?:nghị quyết|quyết định|văn bản)", re.I
)


class ParsedAct(Struct, frozen=True):
    """Everything that was read from an act's text.

    What the text does not say is empty. `doubts` are codes of `DOUBTS`.
    """

    kind: str  # resolution, decision, law, decree, circular or other
    issuer: str
    number: str
    day: date | None
    effective: date | None
    expires: date | None  # the last day in force
    period_end: date | None
    title: str
    sections: list[Section]
    relations: list[ProposedRelation]
    doubts: list[str]
    part_dates: list[PartDate] = []
    questions: list[Question] = []

    @property
    def unclear(self) -> list[str]:
        """The sentences about force that were not understood."""
        return [question.sentence for question in self.questions if question.is_open]


def read_act(paragraphs: Sequence[str], file_name: str, adopted: date | None = None) -> ParsedAct:
    """Parse an act's paragraphs into its heading, dates, sections, relations and doubts.

    `adopted` is the day of adoption, if the register already has it. Periods such as "10 days after
    adoption" then count from it, not from the day in the text.
    """
    paragraphs = [standard_heading(text) for text in map(tidy, paragraphs) if text]
    stored = split_sections(paragraphs)
    paragraphs = without_contents(paragraphs)  # they say nothing, but look as if they did
    sections = split_sections(paragraphs)
    heading = read_act_heading(paragraphs)
    stem = tidy(stem_of(file_name))
    if not heading.kind and (named := read_act_heading([stem])).kind == "law":
        heading = heading._replace(kind=named.kind, title=named.title)
    body = [text for section in sections if not section.annex for text in section.paragraphs]
    statements = statements_on_itself(sections)
    day = dates.plausible(heading.day or dates.adoption_day(statements))
    label = _annex_label(sections, body, day)
    issuer = heading.issuer or _enacting_body(statements) or label.issuer
    in_name = number_in_name(file_name, heading.kind, issuer)
    if not heading.number and in_name and _cites(body, in_name):
        in_name = ""
    number = heading.number or in_name or label.number
    kind = heading.kind or kind_of_number(number) or "other"
    issuer = "Quốc hội" if kind == "law" else issuer_of_number(number) or issuer
    day = day or dates.plausible(label.day)
    title = sentence_case(heading.title, paragraphs, issuer)
    known = ParsedAct(kind, issuer, number, day, None, None, None, title, stored, [], [])
    parsed = _with_effects(known, sections, adopted or day)
    faults = {fault.doubt for fault in numbering_faults(stored)}
    doubts = {
        **{code: code in faults for code in NUMBERING_DOUBTS},
        "draft": heading.draft
        or (heading.unfilled and not number)
        or (not heading.number and is_named_draft(file_name)),
        "no_number": not number and kind != "law",  # a law is known by its name
        "no_issuer": not issuer,
        "no_day": not day and kind != "law",
        "no_title": not title,
        "no_articles": not any(section.article for section in sections),
        "number_mismatch": _disagrees(number, in_name, day),
        "number_from_annex": bool(number) and not (heading.number or in_name),
    }
    codes = [code for code in DOUBTS if doubts.get(code) or code in parsed.doubts]
    return replace(parsed, title=title or stem, doubts=codes)


def read_issued(
    sections: Sequence[Section], number: str, day: date, title: str, issuer: str
) -> ParsedAct:
    """Parse a resolution that was issued here, so that its heading need not be read."""
    tidied = [
        replace(section, paragraphs=[text for text in map(tidy, section.paragraphs) if text])
        for section in sections
    ]
    known = ParsedAct("resolution", issuer, number, day, None, None, None, title, tidied, [], [])
    adopted = dates.plausible(dates.adoption_day(statements_on_itself(tidied)))
    return _with_effects(known, tidied, adopted or day)


def _with_effects(act: ParsedAct, sections: Sequence[Section], adopted: date | None) -> ParsedAct:
    """Add to an act's heading its dates, its relations, and the questions and doubts about them."""
    force = read_force(sections, adopted, act.issuer)
    is_act = act.kind != "other" or statements_on_itself(sections)
    relations = merge_relations(force.relations, act.title) if is_act else []
    guesses = guess_relations(force.readings, relations, act.number)
    if "nhân dân" in act.issuer:  # a local body cannot change national law
        relations = [relation for relation in relations if not _is_national(relation.citation)]
        guesses = [guess for guess in guesses if not _is_national(guess.citation)]
    relations += guesses
    period = read_period(sections, force, adopted, dates.period_end(act.title))
    questions = _with_guesses(period.questions, guesses)
    doubts = {
        "relation_unclear": not relations and bool(_ACTS_ON_OTHERS.match(act.title)),
        "force_unclear": any(question.is_open for question in questions),
    }
    return replace(
        act,
        effective=force.effective,
        expires=force.expires,
        period_end=period.end,
        relations=_with_origins(relations, act.sections),
        doubts=[code for code, applies in doubts.items() if applies],
        part_dates=force.part_dates,
        questions=questions,
    )


def _with_guesses(
    questions: Sequence[Question], guesses: Sequence[ProposedRelation]
) -> list[Question]:
    """Return the questions, with one for the sentence of each guessed relation."""
    asked = {question.sentence: question for question in questions}
    for guess in guesses:
        sentence = next((text for text in asked if guess.passage in text), guess.passage)
        question = asked.get(sentence, Question(sentence))
        acts = list(dict.fromkeys([*question.acts, guess.citation.label]))
        asked[sentence] = replace(question, is_unclear=True, acts=acts)
    return list(asked.values())


def _with_origins(
    relations: Sequence[ProposedRelation], sections: Sequence[Section]
) -> list[ProposedRelation]:
    """Add to each relation the provisions of this act that make it."""
    origins = Origins(sections)
    return [
        replace(relation, origins=origins.find(relation.citation.number, relation.places))
        for relation in relations
    ]


def _annex_label(sections: Sequence[Section], body: Sequence[str], day: date | None) -> Citation:
    """Return the citation by which an annex names its own act, or an empty one.

    A label from another year, or of an act that the text cites, belongs to another act's annex.
    """
    annexes = (text for section in sections if section.annex for text in section.paragraphs)
    label = next(filter(None, map(_ATTACHED.search, annexes)), None)
    for cited in find_citations(label[0])[:1] if label else ():
        if (not day or cited.year in (None, day.year)) and not _cites(body, cited.number):
            return cited
    return Citation(0, 0, "")


def _cites(paragraphs: Sequence[str], number: str) -> bool:
    serial = number.partition("/")[0].lstrip("0")
    texts = (text for text in paragraphs if f"{serial}/" in text and not _ATTACHED.search(text))
    return any(cited.number == number for text in texts for cited in find_citations(text))


def _enacting_body(statements: Sequence[str]) -> str:
    subjects = (re.split(r"Nghị quyết này (?:đã )?được ", text)[1:] for text in statements)
    return next(filter(None, (issuer_at(words[0]) for words in subjects if words)), "")


def _is_national(citation: Citation) -> bool:
    return citation.kind in ("law", "decree", "circular") or bool(issuer_of_number(citation.number))


def _disagrees(number: str, in_name: str, day: date | None) -> bool:
    """Return whether a number disagrees with the file's name or the year of adoption."""
    if in_name and in_name.partition("/")[0] != number.partition("/")[0]:
        return True
    return day is not None and year_of_number(number) not in (None, day.year)
