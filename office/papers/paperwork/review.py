"""The questions on a paper's differences from the record, and the form that answers them.

A question is a difference that a clerk must answer before submitting: keep it, restore the record's
words, or make a request.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from textwrap import shorten
from typing import NamedTuple

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line, within
from office.kit.formats import format_days_off, parse_lines, to_iso_date, to_iso_datetime
from office.kit.text import capfirst
from office.papers.outgoing.hooks import SigningNote
from office.papers.paperwork.answers import NEW_TASK, Answers, ChangeRequest, FieldKey
from office.papers.paperwork.comparison import Comparison, Difference
from office.papers.paperwork.drafts import RecordField
from office.papers.paperwork.rewording import Severity, words_in_place_of
from office.papers.paperwork.tokens import NUMBERING, tokenize
from office.text.privacy.redaction import MASK

LONGEST_REASON, LONGEST_VALUE = 500, 4000
MOST_FIELDS = 1000  # of the form
_DEADLINE = re.compile(
    r"(?i)[,;]? (?:hoàn thành |xong )?(?:trước|chậm nhất) (?:ngày )?\d[^,;]{5,25}$"
)


class Offer(NamedTuple):
    """A field of the record, and the value that the written words seem to give it."""

    field: RecordField
    typed: str


class Settlement(NamedTuple):
    restored: set[str]  # the ids of the differences that get the record's words
    answers: Answers


@dataclass(frozen=True)
class Review:
    """A comparison with its answers. The record in it is worded as the requests will leave it."""

    comparison: Comparison
    answers: Answers
    fields: Sequence[RecordField] = ()  # as the record has them now
    requested_fields: Sequence[RecordField] = ()  # and as it will have them
    # Returns the body that a new line names. None if the paper gives no tasks.
    find_assignee: Callable[[str], str] | None = None

    @cached_property
    def differences(self) -> list[Difference]:
        return list(
            {difference.id: difference for difference in self.comparison.differences}.values()
        )

    @property
    def questions(self) -> list[Difference]:
        """The differences that keep the paper from being submitted."""
        asked = (
            difference for difference in self.differences if difference.severity > Severity.WORDING
        )
        return [difference for difference in asked if not self._is_kept(difference)]

    @property
    def kept(self) -> list[Difference]:
        return [difference for difference in self.differences if self._is_kept(difference)]

    @property
    def reworded(self) -> list[Difference]:
        """The differences in mere wording, which need no answer."""
        return [
            difference for difference in self.differences if difference.severity is Severity.WORDING
        ]

    @property
    def requests(self) -> dict[str, ChangeRequest]:
        return self.answers.pending(self.fields)

    @property
    def overtaken(self) -> dict[str, ChangeRequest]:
        """The requests whose field somebody has changed in another way since."""
        return self.answers.overtaken(self.fields)

    @property
    def is_settled(self) -> bool:
        """Whether no question is open, and no requested field was changed by somebody else."""
        return not (self.questions or self.overtaken)

    def require_settled(self) -> None:
        if not self.is_settled:
            raise UserError("paperwork.unsettled")

    def may_keep(self, difference: Difference) -> bool:
        return Severity.WORDING < difference.severity < Severity.CHANGED

    def _is_kept(self, difference: Difference) -> bool:
        return self.may_keep(difference) and difference.id in self.answers.kept

    def offers(self, difference: Difference) -> list[Offer]:
        """Return the fields of the record that could change, so that it agrees with these words."""
        if difference.severity is Severity.FIXED or difference.moved or difference.part != "body":
            return []
        offers = [
            Offer(field, guess)
            for field in self.requested_fields
            if field.allowed and (guess := _guess_value(field, difference)) is not None
        ]
        if not offers and difference.severity is Severity.WORK and self.find_assignee:
            return _new_task(difference, self.find_assignee(difference.written))
        return offers

    def read_settlement(self, request: PageRequest) -> Settlement:
        """Return the stored answers updated with a form's. A question without one stays open."""
        form, restored = request.form, set()
        dropped = form.get("withdraw", "")
        present = {difference.id for difference in self.differences} - {dropped}
        kept = {id: reason for id, reason in self.answers.kept.items() if id in present}
        requests = {
            key: asked
            for key, asked in (self.requests | self.overtaken).items()
            if dropped not in (key, FieldKey.parse(key).task)
        }
        for difference in () if dropped else self.questions:
            choice = form.get(f"answer:{difference.id}")
            if choice == "keep" and self.may_keep(difference):
                kept[difference.id] = _reason(form, difference)
            elif choice == "ask" and (offers := self.offers(difference)):
                requests |= self._requests_in(request, difference, offers)
                restored.add(difference.id)
            elif choice == "record":
                restored.add(difference.id)
        changing = {key: asked for key, asked in requests.items() if asked.value != asked.was}
        return Settlement(restored, Answers(kept, changing))

    def _requests_in(
        self, request: PageRequest, difference: Difference, offers: Sequence[Offer]
    ) -> dict[str, ChangeRequest]:
        recorded = {field.key: field.value for field in self.fields}
        requests = {}
        for field, _ in offers:
            value = _parse(field, request.form.get(f"{difference.id}:{field.key}", ""))
            if field.required and not value:
                raise UserError("paperwork.value_needed")
            about = shorten(field.about, 60, placeholder="…")
            was, person = recorded.get(field.key, ""), request.session.person
            requests[field.key] = ChangeRequest(
                field.label, field.type, was, value, person, about=about
            )
        return requests

    def signing_notes(self, language: str, path: str) -> Iterator[SigningNote]:
        notes = [describe_request(language, request) for request in self.requests.values()]
        for difference in (
            difference for difference in self.kept if difference.severity is Severity.VOTED
        ):
            reason = self.answers.kept[difference.id]
            notes.append(text(language, "paperwork.sign_voted", reason=reason))
        confirmed = sum(difference.severity is not Severity.VOTED for difference in self.kept)
        counts = {"open": len(self.questions), "kept": confirmed, "reworded": len(self.reworded)}
        notes += [
            text(language, f"paperwork.sign_{name}", count=count)
            for name, count in counts.items()
            if count
        ]
        for note in dict.fromkeys(notes):
            yield SigningNote(note, f"{path}#differences", text(language, "paperwork.compare"))


def describe_request(language: str, request: ChangeRequest) -> str:
    was, value = (
        _format_value(request.type, value) or "–" for value in (request.was, request.value)
    )
    label = text(language, request.label)
    words = text(language, "paperwork.request", label=label, was=was, value=value)
    if not request.about:
        return words
    return text(language, "paperwork.request_about", request=words, about=request.about)


def _format_value(type: str, value: str) -> str:
    return format_days_off(value) if type == "date" else "; ".join(value.splitlines())


def _guess_value(field: RecordField, difference: Difference) -> str | None:
    """Return the value that a difference's written words give a field, as a form shows it.

    Return None if the difference does not concern the field.
    """
    recorded, written = difference.recorded, difference.written
    if field.lines and not set(field.lines) & set(recorded.splitlines()):
        return None
    if field.lines and not written:
        return ""
    words = words_in_place_of(field.words, recorded, written)
    if words and written.count(MASK) > recorded.count(MASK):
        return ""  # a word of it may be hidden
    if words is None:
        unchanged = _format_value(field.type, field.value) if field.type == "date" else field.value
        return unchanged if field.lines else None
    if field.type in ("date", "time"):
        keys = (token.key for token in tokenize(words) if token.kind == field.type)
        return _format_value(field.type, next(keys, ""))
    return "\n".join(map(str.strip, words.split(";"))) if field.type == "lines" else words


def _new_task(difference: Difference, assignee: str) -> list[Offer]:
    """Offer an added line as a new task, with fields for its text, assignee and deadline.

    Assignee and deadline are cut out of the text, since printing adds them again.
    """
    key, numbering = f"{NEW_TASK}{difference.id}", NUMBERING.match(difference.written)
    words = difference.written[numbering.end() if numbering else 0 :]
    deadline = _DEADLINE.search(words)
    dates = (
        token.key for token in tokenize(deadline[0] if deadline else "") if token.kind == "date"
    )
    due = next(dates, "")
    if deadline and due:
        words = f"{words[: deadline.start()]}."
    if assignee:
        words = capfirst(re.sub(rf"(?i)^giao (?:cho )?{re.escape(assignee)},? ", "", words))
    field = partial(RecordField, value="", words="")
    return [
        Offer(field(f"{key}:text", "paperwork.task_text", "text"), words),
        Offer(field(f"{key}:assignee", "paperwork.task_body", "body", about=words), assignee),
        Offer(
            field(f"{key}:due", "paperwork.task_due", "date", about=words),
            _format_value("date", due),
        ),
    ]


def _parse(field: RecordField, typed: str) -> str:
    """Convert what was typed for a field to its stored form, or raise `UserError`."""
    if field.type == "date":
        return to_iso_date(typed)
    if field.type == "time":
        return to_iso_datetime("2000-01-01", typed).partition("T")[2]
    if field.type == "lines":
        return within("\n".join(parse_lines(typed.splitlines())), LONGEST_VALUE)
    if field.type == "text":
        return within("\n".join(filter(None, map(one_line, typed.splitlines()))), LONGEST_VALUE)
    return within(one_line(typed), LONGEST_VALUE)


def _reason(form: Mapping[str, str], difference: Difference) -> str:
    """Return the typed reason for keeping a difference. Only voted wording needs one."""
    if difference.severity is not Severity.VOTED:
        return ""
    if not (reason := one_line(form.get(f"reason:{difference.id}", ""))):
        raise UserError("paperwork.reason_needed")
    return within(reason, LONGEST_REASON)
