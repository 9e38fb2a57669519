"""Reads when an act and its parts apply, and finds the sentences that were not understood."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import groupby
from typing import NamedTuple

from msgspec.structs import replace

from office.decisions.library.reading import dates
from office.decisions.library.reading.citations import find_citations
from office.decisions.library.reading.cited_titles import is_amending_title
from office.decisions.library.reading.guesses import Reading
from office.decisions.library.reading.leftovers import (
    Context,
    Findings,
    find_leftover,
    titles_in_bases,
)
from office.decisions.library.reading.part_dates import PartDate, Statement, read_statements
from office.decisions.library.reading.parts import spell_out
from office.decisions.library.reading.places import PLACES, places_in
from office.decisions.library.reading.provisions import kind_of, order_in
from office.decisions.library.reading.questions import Question
from office.decisions.library.reading.relations import (
    ProposedRelation,
    changes_wording,
    relations_by_sentence,
)
from office.decisions.library.reading.sentences import Sentence, own_sentences
from office.decisions.library.reading.timings import Days, prepare, subject_first
from office.decisions.library.reading.unread import (
    has_day_in_brackets,
    has_stray_day,
    has_two_readings,
    is_unread,
    refers_to_change,
)
from office.decisions.library.sections import Section
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.quotations import quoted_positions

_CLOSING = re.compile(r"(?:hiệu lực|điều khoản) thi hành", re.IGNORECASE)
_EXCEPT = re.compile(r"\b(?:trừ|riêng) ([^;]*)", re.IGNORECASE)
_SIGNATURE = re.compile(r"Nơi nhận|(?:[TK][MT]\.|PHÓ |CHỦ T[ỊỌO])")
_TASK_OR_REASON = re.compile(r"(?:giao|lý do)\b", re.IGNORECASE)
_BUT = re.compile(r"(?:riêng|trừ|ngoại trừ|tuy nhiên)\b", re.IGNORECASE)
_ENACTING = re.compile(rf"{dates.THIS_ACT} .*thông qua.*có hiệu lực", re.IGNORECASE)
_RULES = re.compile(r"(?:riêng )?(?:các )?quy định")
_ANNEXED = re.compile(r"phụ lục|danh mục|danh sách", re.IGNORECASE)


class ForceReading(NamedTuple):
    effective: date | None
    expires: date | None  # the last day in force
    part_dates: list[PartDate]
    relations: list[ProposedRelation]  # one for each mention
    questions: list[Question]
    readings: list[Reading]

    @property
    def unclear(self) -> list[str]:
        """The sentences that a person must read."""
        return [question.sentence for question in self.questions if question.is_open]


def statements_on_itself(sections: Sequence[Section]) -> list[str]:
    body = [text for section in sections if not section.annex for text in section.paragraphs]
    quoted = quoted_positions(body)
    return dates.own_statements([text for at, text in enumerate(body) if at not in quoted])


def read_force(sections: Sequence[Section], adopted: date | None, issuer: str = "") -> ForceReading:
    """Read an act's dates and relations, and account for every word about force."""
    return _ForceReader(sections, adopted, issuer).read()


class _ForceReader:
    def __init__(self, sections: Sequence[Section], adopted: date | None, issuer: str) -> None:
        self._sentences = own_sentences(sections)
        self._articles = {section.article for section in sections}
        self._days = Days(adopted, dates.effective_day(statements_on_itself(sections), adopted))
        self._statements = {
            sentence: list(read_statements(sentence, sections, self._days))
            for sentence in self._sentences
        }
        stated = [statement for group in self._statements.values() for statement in group]
        self._whole = [statement for statement in stated if statement.subject.kind == "whole"]
        starts = (statement.timing.starts for statement in self._whole if statement.timing.binding)
        self._days = Days(adopted, next(filter(None, starts), self._days.effective))
        self._relations = relations_by_sentence(sections, self._days.effective)
        bases = titles_in_bases(sections[0].paragraphs if sections else ())
        self._context = Context(self._days, issuer, bases)
        self._expires = next(
            filter(None, (statement.timing.ends for statement in self._whole)), None
        )
        headed = (sentence for sentence in self._sentences if _CLOSING.match(sentence.text))
        closing = [
            *headed,
            *(statement.sentence for statement in self._whole if statement.timing.binding),
        ]
        self._closing = {(sentence.annex, sentence.place.article) for sentence in closing}
        self._parts = [statement for statement in stated if self._is_part(statement)]
        self._lead_ins = {sentence.lead_in for sentence in self._sentences}

    def read(self) -> ForceReading:
        days = (statement.as_part_date() for statement in self._parts if self._differs(statement))
        asked = [self._question(sentence, found) for sentence, found in self._with_findings()]
        readings = [self._reading(*pair) for pair in zip(self._sentences, asked, strict=True)]
        widened = (
            self._with_acts_at_stake(*pair) for pair in zip(self._sentences, asked, strict=True)
        )
        questions = {
            question.sentence: question
            for question in widened
            if question.is_open or question.titles
        }
        unread = {
            act for question in asked if question.has_words_beside_titles for act in question.acts
        }
        relations = (relation for group in self._relations.values() for relation in group)
        return ForceReading(
            self._days.effective,
            self._expires,
            [part for part in days if part.part and (part.starts or part.ends)],
            # Unread words may prolong a pause, so its doubt must not end on the day that was read.
            [
                replace(relation, until=None) if relation.citation.label in unread else relation
                for relation in relations
            ],
            list(questions.values()),
            readings,
        )

    def _with_findings(self) -> Iterator[tuple[Sentence, Findings]]:
        """Yield each sentence with the dates and relations that its words bear on.

        Those are its own, those of the list that it leads in to, or those that it goes on about.
        """
        every = [relation for group in self._relations.values() for relation in group]
        led: dict[str, list[ProposedRelation]] = defaultdict(list)
        for relation in every:
            led[relation.lead_in].append(relation)
        items: dict[Sentence | None, list[Statement]] = defaultdict(list)
        for statement in self._parts:
            items[statement.sentence.lead_in].append(statement)
        for _, group in groupby(
            self._sentences, lambda sentence: (sentence.annex, sentence.place.article)
        ):
            article = list(group)
            made = [
                relation
                for sentence in article
                for relation in self._relations.get(sentence.text, ())
            ]
            # In an article that does nothing but end other acts, any sentence may limit that.
            only_ends = _ending(made) == made and order_in(article[0].bare)[0] not in ("", "amends")
            before: list[ProposedRelation] = []
            for sentence in article:
                words, statements = sentence.bare, self._own_statements(sentence) or items[sentence]
                if _SIGNATURE.match(words) or any(
                    statement in self._whole for statement in statements
                ):
                    only_ends = False
                relations = self._relations.get(sentence.text) or led.get(sentence.text, [])
                # A sentence that gives no date or relation itself may still qualify nearby ones.
                if statements or relations or _TASK_OR_REASON.match(words):
                    pass
                elif only_ends:
                    relations = made
                elif sentence.lead_in and (listed := _ending(led.get(sentence.lead_in.text, []))):
                    relations = listed  # an item that names no act, in a list of acts that end
                elif refers_to_change(words):
                    relations = [
                        relation
                        for relation in made or every
                        if relation.kind == kind_of(words[:40])
                    ]
                elif not sentence.opens_paragraph or _BUT.match(words):
                    relations = _ending(before)
                before = relations
                yield sentence, Findings(statements, relations)

    def _question(self, sentence: Sentence, findings: Findings) -> Question:
        """Return what a clerk must be asked about a sentence.

        It is not open if all is understood.
        """
        is_unclear = not self._is_clear_sentence(sentence)
        if not (any(findings) or _ENACTING.match(prepare(sentence.bare))):
            return Question(sentence.with_lead_in, is_unclear)
        words, titles = find_leftover(sentence, findings, self._context)
        acts = list(dict.fromkeys(relation.citation.label for relation in findings.relations))
        question = Question(sentence.with_lead_in, is_unclear, words, titles, acts=acts)
        return question.with_titles(lambda _: ())

    def _with_acts_at_stake(self, sentence: Sentence, question: Question) -> Question:
        """Return the question with the acts whose changes its sentence may limit.

        Only an open question that names no act is changed. It gets every act that this one changes
        if it is about this act's first day, and otherwise those changed in its article.
        """
        if question.acts or not question.is_open:
            return question
        is_start = any(
            statement.sentence == sentence and statement.timing.has_start
            for statement in self._whole
        )
        article = sentence.annex, sentence.place.article
        acts = [
            relation.citation.label
            for other in self._sentences
            if is_start or (other.annex, other.place.article) == article
            for relation in self._relations.get(other.text, ())
        ]
        if not acts:
            return question
        # A relation's row quotes only its own sentence and these words.
        return replace(
            question, acts=[*dict.fromkeys(acts)], words=question.words or [sentence.text]
        )

    def _reading(self, sentence: Sentence, question: Question) -> Reading:
        """Summarise how a sentence was understood, for guessing further relations."""
        relations = self._relations.get(sentence.text, [])
        # The acts and places in the title of an amending act are those that it amended.
        unread = question.words + [
            run for run in question.beyond_titles if not is_amending_title(run)
        ]
        if any(map(PLACES.search, unread)):
            relations = [replace(relation, is_vague=bool(relation.part)) for relation in relations]
        is_closing = self._is_closing(sentence)
        return Reading(sentence, relations, not question.is_unclear, is_closing, " ".join(unread))

    def _is_closing(self, sentence: Sentence) -> bool:
        """Return whether a sentence is in an article about the act's own entry into force."""
        return (sentence.annex, sentence.place.article) in self._closing

    def _is_part(self, statement: Statement) -> bool:
        """Return whether a statement dates a part of this act.

        In the body of an act, "a permit is valid from its issue" is no date of a part.
        """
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
        """Return whether a day is after the act's first day, or that is unknown."""
        first = self._days.effective or self._days.adopted
        return bool(day and (not first or day > first))

    def _differs(self, statement: Statement) -> bool:
        """Return whether a statement gives an end, or a start other than the act's own."""
        return statement.timing.has_end or statement.timing.starts != self._days.effective

    def _own_statements(self, sentence: Sentence) -> list[Statement]:
        """Return a sentence's statements that date this act or one of its parts."""
        return [
            statement
            for statement in self._statements[sentence]
            if statement in self._whole or statement in self._parts
        ]

    def _is_clear_sentence(self, sentence: Sentence) -> bool:
        """Return whether what was read makes sense, or the sentence is not about force."""
        statements = self._own_statements(sentence)
        if not all(map(self._is_clear, statements)) or has_day_in_brackets(sentence, self._days):
            return False
        if relations := self._relations.get(sentence.text):
            return not any(
                relation.is_vague or has_two_readings(relation) for relation in relations
            )
        if kind := self._detail_of_relation(sentence):
            # An item that repeals must give a relation, unless its own items do.
            is_repeal = kind in ("annuls", "suspends") and not changes_wording(sentence.text)
            return not is_repeal or sentence.text.endswith(":")
        if sentence in self._lead_ins or self._lists_in_annex(sentence):
            return True  # its items are judged
        words = subject_first(prepare(sentence.bare))
        if statements:
            return self._are_exceptions_dated(statements, words)
        closing = self._is_closing(sentence)
        if not self._statements[sentence] and has_stray_day(words, self._days, closing=closing):
            return False
        return not is_unread(sentence, words, closing=closing)

    def _is_clear(self, statement: Statement) -> bool:
        """Return whether a statement's days are definite and agree with the rest of the act."""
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

    def _are_exceptions_dated(self, statements: Sequence[Statement], words: str) -> bool:
        """Return whether all that "trừ …" excepts from the act's date has a date elsewhere."""
        sentence = statements[0].sentence
        if any(statement in self._parts for statement in statements) or not (
            excepted := _EXCEPT.search(words)
        ):
            return True
        dated = [
            place
            for statement in self._parts
            for place in (statement.sentence.place, *statement.subject.places)
        ]
        dated += [other.place for other in self._sentences if other.text in self._relations]
        places = places_in(spell_out(excepted[1], sentence.place))
        return bool(places) and all(any(_within(at, place) for at in dated) for place in places)

    def _detail_of_relation(self, sentence: Sentence) -> str:
        """Return what a list item does to the act that its lead-in names ("annuls" …), or ""."""
        lead_in = sentence.lead_in
        if not lead_in or lead_in.text not in self._relations or self._statements[sentence]:
            return ""
        return "" if find_citations(sentence.bare) else order_in(sentence.bare)[0]

    def _lists_in_annex(self, sentence: Sentence) -> bool:
        """Return whether a sentence refers to an annex whose list of acts was read."""
        listed = (relation for group in self._relations.values() for relation in group)
        return bool(_ANNEXED.search(sentence.text)) and any(
            relation.passage.startswith(sentence.text[:100]) for relation in listed
        )


def _ending(relations: Sequence[ProposedRelation]) -> list[ProposedRelation]:
    """Return the relations that end or suspend an act, leaving out amendments."""
    return [relation for relation in relations if relation.kind != "amends"]


def _names_only_part(words: str) -> bool:
    """Return whether the words name a provision itself, not a thing that it governs.

    This tells "Quy định tại Điều 2 áp dụng từ" from "Giấy phép quy định tại Điều 2 có hiệu lực từ".
    """
    opening = r"\W*(?:(?:riêng|các|những|quy định|nội dung|chính sách|tại) )*"
    return bool(re.match(rf"{opening}(?:điều|khoản|điểm|chương|phụ lục|này|quy chế)", words, re.I))


def _within(place: Place, outer: Place) -> bool:
    """Return whether a place is `outer` or lies within it."""
    return place[: outer.level] == outer[: outer.level]


def _conflict(statement: Statement, other: Statement) -> bool:
    """Return whether two statements give one part different first or last days."""
    shared = set(statement.subject.places) & set(other.subject.places)
    if (
        not shared
        or statement.subject.part.partition(" của ")[2] != other.subject.part.partition(" của ")[2]
    ):
        return False
    pairs = (
        (statement.timing.starts, other.timing.starts),
        (statement.timing.ends, other.timing.ends),
    )
    same_verb = statement.timing.binding == other.timing.binding
    return same_verb and any(first and second and first != second for first, second in pairs)
