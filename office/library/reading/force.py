"""Reads all that an act says about force, and finds the sentences that were not understood."""

import re
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from office.documents.compare.clauses import Place
from office.documents.compare.quotations import quoted_positions
from office.library.reading import dates
from office.library.reading.citations import find_citations
from office.library.reading.guesses import Reading
from office.library.reading.part_dates import PartDate, Statement, read_statements
from office.library.reading.parts import spell_out
from office.library.reading.places import places_in
from office.library.reading.provisions import order_in
from office.library.reading.relations import (
    ProposedRelation,
    changes_wording,
    relations_by_sentence,
)
from office.library.reading.sentences import Sentence, own_sentences
from office.library.reading.timings import Days, prepare, subject_first
from office.library.reading.unread import (
    has_day_in_brackets,
    has_stray_day,
    has_two_readings,
    is_qualified,
    is_unread,
    misses_act,
    misses_day,
)
from office.library.sections import Section

_CLOSING = re.compile(r"(?:hiệu lực|điều khoản) thi hành", re.IGNORECASE)
_EXCEPT = re.compile(r"\b(?:trừ|riêng) ([^;]*)", re.IGNORECASE)
_RULES = re.compile(r"(?:riêng )?(?:các )?quy định")
_ANNEXED = re.compile(r"phụ lục|danh mục|danh sách", re.IGNORECASE)


class Force(NamedTuple):
    effective: date | None
    expires: date | None  # the last day in force
    part_dates: list[PartDate]
    relations: list[ProposedRelation]  # one for each mention
    unclear: list[str]  # the sentences that a person must read
    readings: list[Reading]


def statements_on_itself(sections: Sequence[Section]) -> list[str]:
    """Return the paragraphs before the annexes in which an act speaks of itself."""
    body = [text for section in sections if not section.annex for text in section.paragraphs]
    quoted = quoted_positions(body)
    return dates.own_statements([text for at, text in enumerate(body) if at not in quoted])


def read_force(sections: Sequence[Section], adopted: date | None) -> Force:
    """Read an act's dates and relations, and account for every sentence about force."""
    return _ForceReader(sections, adopted).read()


class _ForceReader:
    def __init__(self, sections: Sequence[Section], adopted: date | None) -> None:
        self._sentences = own_sentences(sections)
        self._articles = {section.article for section in sections}
        self._relations = relations_by_sentence(sections)
        self._days = Days(adopted, dates.effective_day(statements_on_itself(sections), adopted))
        self._statements = {
            sentence: list(read_statements(sentence, sections, self._days))
            for sentence in self._sentences
        }
        stated = [one for group in self._statements.values() for one in group]
        self._whole = [one for one in stated if one.subject.kind == "whole"]
        starts = (one.timing.starts for one in self._whole if one.timing.binding)
        self._days = Days(adopted, next(filter(None, starts), self._days.effective))
        self._expires = next(filter(None, (one.timing.ends for one in self._whole)), None)
        headed = (sentence for sentence in self._sentences if _CLOSING.match(sentence.text))
        closing = [*headed, *(one.sentence for one in self._whole if one.timing.binding)]
        self._closing = {(sentence.annex, sentence.place.article) for sentence in closing}
        self._parts = [one for one in stated if self._is_part(one)]
        self._lead_ins = {sentence.lead_in for sentence in self._sentences}

    def read(self) -> Force:
        days = (one.as_part_date() for one in self._parts if self._differs(one))
        readings = [
            Reading(
                it, self._relations.get(it.text, ()), self._is_understood(it), self._is_closing(it)
            )
            for it in self._sentences
        ]
        unclear = (it.sentence.with_lead_in for it in readings if not it.is_understood)
        return Force(
            self._days.effective,
            self._expires,
            [part for part in days if part.part and (part.starts or part.ends)],
            [relation for group in self._relations.values() for relation in group],
            list(dict.fromkeys(unclear)),
            readings,
        )

    def _is_closing(self, sentence: Sentence) -> bool:
        return (sentence.annex, sentence.place.article) in self._closing

    def _is_part(self, statement: Statement) -> bool:
        """In the body of an act, "a permit is valid from its issue" is no date of a part."""
        sentence, subject, timing = statement
        if sentence.text in self._relations and not statement.is_singled_out:
            return False
        is_dated = bool(timing.ends) or self._is_later(timing.starts)
        if subject.kind == "application":
            has_use = "áp dụng" in timing.verb or self._is_closing(sentence)
            return has_use and (is_dated or not timing.starts)
        if subject.kind == "topic":
            is_rule = timing.binding and _RULES.match(subject.part)
            is_own = timing.binding or "áp dụng" in timing.verb or subject.part.endswith(" này")
            return self._is_closing(sentence) or bool(is_rule) or (is_dated and is_own)
        return subject.kind == "part" and (
            self._is_closing(sentence) or is_dated or _names_only_part(timing.subject)
        )

    def _is_later(self, day: date | None) -> bool:
        first = self._days.effective or self._days.adopted
        return bool(day and (not first or day > first))

    def _differs(self, statement: Statement) -> bool:
        return statement.timing.has_end or statement.timing.starts != self._days.effective

    def _is_understood(self, sentence: Sentence) -> bool:
        own = [
            one for one in self._statements[sentence] if one in self._whole or one in self._parts
        ]
        if not all(map(self._is_clear, own)) or has_day_in_brackets(sentence, self._days):
            return False
        if relations := self._relations.get(sentence.text):
            if any(it.is_vague or has_two_readings(it) for it in relations):
                return False
            return not misses_act(sentence, relations) and (
                bool(own) or not misses_day(sentence, relations, self._days)
            )
        if kind := self._detail_of_relation(sentence):
            # An item that repeals must give a relation, unless its own items do.
            is_repeal = kind in ("annuls", "suspends") and not changes_wording(sentence.text)
            return not is_repeal or sentence.text.endswith(":")
        if sentence in self._lead_ins or self._lists_in_annex(sentence):
            return True  # its items are judged
        words = subject_first(prepare(sentence.bare))
        if own:
            return self._has_exceptions(own, words) and not self._says_more(own, words)
        closing = self._is_closing(sentence)
        if not self._statements[sentence] and has_stray_day(words, self._days, closing=closing):
            return False
        return not is_unread(sentence, words, closing=closing)

    def _says_more(self, own: Sequence[Statement], words: str) -> bool:
        """Say whether the words around a sentence's dates say something else about force."""
        sentence, subject, timing = own[-1]
        after = words[timing.end :]
        if subject.kind == "part" and is_qualified(after):
            return True
        rest = " ".join([*(one.timing.subject for one in own), after])
        is_all = len(own) == len(self._statements[sentence])
        return is_unread(sentence._replace(lead_in=None), rest, closing=True) or (
            is_all and has_stray_day(after, self._days, closing=True)
        )

    def _is_clear(self, statement: Statement) -> bool:
        _, subject, timing = statement
        effective = self._days.effective
        if subject.kind == "whole":
            if timing.has_end and not (timing.ends and timing.ends == self._expires):
                return False
            if timing.ends and effective and timing.ends < effective:
                return False
            agrees = timing.clear and timing.starts == effective
            return agrees or not (timing.has_start and timing.binding)
        if subject.kind == "topic":  # what was applied before the act began is in force with it
            started = timing.starts and effective and timing.starts <= effective
            return bool(started) and not timing.has_end
        if any(place.article not in self._articles for place in subject.places):
            return False
        return timing.clear and not any(_conflict(statement, other) for other in self._parts)

    def _has_exceptions(self, own: Sequence[Statement], words: str) -> bool:
        """Say whether what "trừ …" excepts from the act's own date has a date somewhere."""
        sentence = own[0].sentence
        if any(one in self._parts for one in own) or not (excepted := _EXCEPT.search(words)):
            return True
        dated = [
            place for one in self._parts for place in (one.sentence.place, *one.subject.places)
        ]
        dated += [one.place for one in self._sentences if one.text in self._relations]
        places = places_in(spell_out(excepted[1], sentence.place))
        return bool(places) and all(any(_within(at, place) for at in dated) for place in places)

    def _detail_of_relation(self, sentence: Sentence) -> str:
        """Return what an item does to the act that its lead-in names, if anything."""
        lead_in = sentence.lead_in
        if not lead_in or lead_in.text not in self._relations or self._statements[sentence]:
            return ""
        return "" if find_citations(sentence.bare) else order_in(sentence.bare)[0]

    def _lists_in_annex(self, sentence: Sentence) -> bool:
        listed = (relation for group in self._relations.values() for relation in group)
        return bool(_ANNEXED.search(sentence.text)) and any(
            relation.passage.startswith(sentence.text[:100]) for relation in listed
        )


def _names_only_part(words: str) -> bool:
    """Tell "Quy định tại Điều 2 áp dụng từ" from "Giấy phép quy định tại Điều 2 có hiệu lực từ"."""
    opening = r"\W*(?:(?:riêng|các|những|quy định|nội dung|chính sách|tại) )*"
    return bool(re.match(rf"{opening}(?:điều|khoản|điểm|chương|phụ lục|này|quy chế)", words, re.I))


def _within(place: Place, outer: Place) -> bool:
    return place[: outer.level] == outer[: outer.level]


def _conflict(one: Statement, other: Statement) -> bool:
    """Say whether two statements give one part different first or last days."""
    shared = set(one.subject.places) & set(other.subject.places)
    if (
        not shared
        or one.subject.part.partition(" của ")[2] != other.subject.part.partition(" của ")[2]
    ):
        return False
    pairs = (one.timing.starts, other.timing.starts), (one.timing.ends, other.timing.ends)
    same_verb = one.timing.binding == other.timing.binding
    return same_verb and any(first and second and first != second for first, second in pairs)
