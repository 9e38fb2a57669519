"""Reads which provisions of a text set first and last days, and which reword other acts.

Each text is read by itself, so the order in which acts are imported makes no difference.
"""

import re
from collections.abc import Iterator, Sequence

from msgspec import to_builtins
from msgspec.structs import replace
from sqlalchemy import Connection

from office.decisions.library.draft_check.amendments import Amendment, read_amendments
from office.decisions.library.reading.dates import THIS_ACT
from office.decisions.library.reading.force import read_force
from office.decisions.library.reading.part_dates import PartDate, read_statements
from office.decisions.library.reading.periods import find_periods
from office.decisions.library.reading.places import places_in
from office.decisions.library.reading.sentences import Sentence, own_sentences
from office.decisions.library.reading.timings import Days
from office.decisions.library.sections import Section
from office.decisions.record.life.matching import law_name
from office.decisions.record.life.redating import ABOUT_TIME, DateProvision, DateReading, Rewording
from office.decisions.record.life.rules import ENDS, STARTS
from office.decisions.record.life.tables import date_provisions
from office.decisions.record.resolutions.text.fragments import mark_in
from office.decisions.record.resolutions.text.orders import Verb
from office.sessions.documents.compare.clauses import Place

_MAY_DATE = re.compile(
    r"hiệu lực|(?:áp dụng|thực hiện|thi hành|bãi bỏ)[^.\n]{0,120}\b(?:từ|đến|trong|sau)\b[^.\n]*\d",
    re.IGNORECASE,
)
_MAY_AMEND = re.compile(r"sửa|bổ sung|điều chỉnh|thay|bỏ", re.IGNORECASE)
_TAKES_EFFECT = re.compile(rf"{THIS_ACT}.*có hiệu lực", re.IGNORECASE)
_NEW_WORDS = re.compile(r'(?:như sau:?\s*[“"]?|[“"])(.*)', re.DOTALL)
_QUOTED = re.compile(r'[“"]([^“”"]*)[”"]')
_EXCHANGES = re.compile(r'(?:cụm )?từ:? [“"]', re.IGNORECASE)
_A_DAY = re.compile(r"\d/\d|\b(?:19|20)\d\d\b|(?:ngày|tháng) \d|\d (?:năm|tháng|ngày)")


def store_date_provisions(connection: Connection, act: str, sections: Sequence[Section]) -> None:
    """Store what a text says about dates, in place of what an earlier one said."""
    periods = (period.sentence.place for period in find_periods(sections) if period.is_whole)
    provisions = dict.fromkeys(provision for provision, _ in find_date_provisions(sections))
    provisions |= dict.fromkeys(DateProvision(place, ENDS) for place in periods)
    has_text = any(section.paragraphs for section in sections)
    reading = DateReading(has_text, tuple(provisions), tuple(_read_rewordings(sections)))
    connection.execute(date_provisions.delete().filter_by(act=act))
    connection.execute(date_provisions.insert().values(act=act, reading=to_builtins(reading)))


def sections_with_dates(sections: Sequence[Section]) -> list[Section]:
    """Return the sections, with no paragraphs in those that cannot give a date.

    This saves time, since parsing a whole law is slow.
    """
    return [
        section
        if _MAY_DATE.search("\n".join(section.paragraphs))
        else replace(section, paragraphs=[])
        for section in sections
    ]


def find_date_provisions(sections: Sequence[Section]) -> Iterator[tuple[DateProvision, Sentence]]:
    """Yield each sentence that gives the act or a part of it a first or last day."""
    for sentence in own_sentences(sections_with_dates(sections)):
        at, annex = sentence.place, sentence.annex
        statements = list(read_statements(sentence, sections, Days(None, None)))
        if not statements and _TAKES_EFFECT.search(sentence.bare):
            yield DateProvision(at, STARTS, annex=annex), sentence
        for statement in statements:
            subject, timing = statement.subject, statement.timing
            is_whole = subject.kind == "whole"
            if not (is_whole or subject.part):
                continue
            part, places = ("", ()) if is_whole else (subject.part, tuple(subject.places))
            if timing.has_start and (timing.binding or not is_whole):
                yield DateProvision(at, STARTS, part, places, annex), sentence
            if timing.has_end:
                yield DateProvision(at, ENDS, part, places, annex), sentence


def _read_rewordings(sections: Sequence[Section]) -> Iterator[Rewording]:
    lines = [line for section in sections if not section.annex for line in section.paragraphs]
    for amendment in read_amendments(lines) if any(map(_MAY_AMEND.search, lines)) else ():
        if cited := amendment.citation:
            words = "\n".join(lines[at] for at in amendment.positions)
            rewording = _read_rewording(amendment, words)
            yield replace(rewording, number=cited.number, law=law_name(cited.name))


def _read_rewording(amendment: Amendment, words: str) -> Rewording:
    """Work out whether an amendment sets dates, leaves them alone or is unclear.

    `words` are the paragraphs that order the amendment.
    """
    place, order = amendment.place, amendment.order
    if order and order.verb in (Verb.REWRITE, Verb.ADD, Verb.REMOVE):
        dates, is_unclear = _read_wording(place, order.new)
        if amendment.attached and dates:  # they may be about the regulation or about its act
            return Rewording(place, is_unclear=True)
        return Rewording(place, is_read=not is_unclear, is_unclear=is_unclear, dates=dates)
    new = _NEW_WORDS.search(words)
    dates, is_unclear = _read_wording(place, new[1].rstrip('”".;') if new else "")
    if dates or is_unclear:
        return Rewording(place, is_unclear=True)
    if _EXCHANGES.search(words):
        quoted = " ".join(_QUOTED.findall(words))
        return Rewording(
            place, is_harmless=not (ABOUT_TIME.search(quoted) or _A_DAY.search(quoted))
        )
    return Rewording(place, is_harmless=not (place.article or ABOUT_TIME.search(words)))


def _read_wording(place: Place, wording: str) -> tuple[tuple[DateProvision, ...], bool]:
    """Return the first and last days that the amended text of a provision sets.

    The second value says whether any of its sentences about dates was not understood.
    """
    if not (_MAY_DATE.search(wording) or ABOUT_TIME.search(wording)):
        return (), False
    article, lines = place.article or "1", wording.split("\n")
    # Put the headings of its article and clause above it, so that it parses like an act.
    above = [f"Điều {article}.", f"{place.clause}. …"][: max(place.level - 1, 0)]
    if not above and mark_in(lines[0])[0] != 1:
        above = [f"Điều {article}."]
    # The reader doubts a date for an article that the text lacks.
    named = {other.article for other in places_in(wording)} - {article}
    sections = [
        Section(article, [*above, *lines]),
        *(Section(number, []) for number in sorted(named)),
    ]
    force = read_force(sections, None)
    whole = PartDate("", [], force.effective, force.expires, "")
    dates = [
        DateProvision(place, kind, part_date.part, tuple(part_date.places), day=day)
        for part_date in (whole, *force.part_dates)
        for kind, day in ((STARTS, part_date.starts), (ENDS, part_date.ends))
        if day
    ]
    return tuple(dates), bool(force.unclear)
