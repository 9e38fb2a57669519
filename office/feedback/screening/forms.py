"""What the centre's staff type about a case."""

from __future__ import annotations

from difflib import get_close_matches
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.feedback import store
from office.feedback.intake import KINDS
from office.feedback.rules import AnswerState, Reason
from office.feedback.screening.queries import Leads
from office.feedback.tables import answers
from office.kit.derived_columns import text_key
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, Field, Form, Invalid, LongTextField, NameField, TextField
from office.kit.rights.bodies import Body
from office.letters.forms import NeutralSummaryField
from office.letters.rules import Kind
from office.petitions.directory import Directory
from office.privacy.reporters import numbers_in

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest

KIND_WORDS = {kind: f"feedback.kind_{kind}" for kind in KINDS}
YES_NO = {"no": "screening.no", "yes": "screening.yes"}
ELSEWHERE = {
    str(reason): f"feedback.reason_{reason}" for reason in (Reason.OUT_OF_SCOPE, Reason.EMERGENCY)
}
LETTERS = {
    str(kind): f"letters.kind_{kind}" for kind in (Kind.COMPLAINT, Kind.DENUNCIATION, Kind.MIXED)
}
DECISIONS = {"granted": "feedback.step_extended", "refused": "feedback.step_extension_refused"}


class CaseForm(Form):
    """It starts with `begun`, and checks what was sent against the office's rows."""

    def __init__(
        self, connection: Connection, request: PageRequest, begun: Mapping[Any, Any] | None = None
    ) -> None:
        super().__init__(
            request.user.language, request.form or None, None if request.form else begun
        )
        self.connection, self.ask = connection, request

    def body_in(self, field: Field) -> Body:
        """Only a unit has people who can answer."""
        units = Leads(self.connection, self.ask.today).units
        body = Body(**Directory(self.connection).body(field.data))
        if body.unit not in units:
            close = get_close_matches(field.data, [unit.name for unit in units.values()], 1)
            raise Invalid(field, "screening.no_such_body", close[0] if close else "")
        return body


def _impersonal(_: Form, field: Field) -> None:
    if results := numbers_in(field.data):
        raise Invalid(field, "screening.has_number", number=results[0])


class WordsForm(CaseForm):
    """What the lead reads, and the public if the centre says so."""

    title = TextField("screening.field_title", required=True, width=6, validators=[_impersonal])
    text = LongTextField("screening.field_text", longest=6100, validators=[_impersonal])
    kind = ChoiceField("screening.kind", KIND_WORDS, required=True)
    commune = NameField("screening.commune")
    village = TextField("screening.village", validators=[_impersonal])
    public = ChoiceField("screening.public", YES_NO, default="no")
    public_place = ChoiceField("screening.public_place", YES_NO, default="no")

    def answer_fields(self, case: Mapping[Any, Any]) -> dict[int, dict[str, str]]:
        """Return by id the texts of the published answers, as edited here."""
        typed = {entry.name: entry.data for entry in self if entry.name in self.ask.form}
        return {
            answer["id"]: {
                name: typed.get(f"{name}_{answer['id']}", answer[name]) for name in ("text", "team")
            }
            for answer in _published_answers(self.connection, case)
        }

    def public_texts(self, case: Mapping[Any, Any]) -> list[str]:
        answered = (text for field in self.answer_fields(case).values() for text in field.values())
        return [self.title.data, self.text.data, self.village.data, *answered]

    def offer(self, leads: Leads, had: int | None) -> None:
        """A case keeps a commune that has been merged since."""
        places = (
            commune
            for commune in leads.places.values()
            if commune.exists(leads.today) or commune.id == had
        )
        ordered = sorted(places, key=lambda commune: text_key(commune.name))
        self.commune.choices = {str(commune.id): commune.title for commune in ordered}

    def columns(self, case: Mapping[Any, Any]) -> dict[str, Any]:
        commune = parse_id(self.commune.data) or None
        same = commune == case["commune"]
        place = case["place"] if same else self.commune.choices.get(self.commune.data, "")
        words = {value: self[value].data for value in ("title", "text", "kind", "village")}
        words["public_place"] = self.public_place.data == "yes"
        return words | {"commune": commune, "place": place, "public": self.public.data == "yes"}


def words_form_with_answers(connection: Connection, case: Mapping[Any, Any]) -> type[WordsForm]:
    """Publishing a case also publishes the answers that only its reporter could read so far."""
    fields: dict[str, Field] = {}
    for answer in _published_answers(connection, case):
        fields[f"text_{answer['id']}"] = LongTextField("screening.answer_published")
        fields[f"team_{answer['id']}"] = TextField("cases.team", width=6)
    return type("WordsAndAnswersForm", (WordsForm,), fields)


def answer_values(connection: Connection, case: Mapping[Any, Any]) -> dict[str, str]:
    given = _published_answers(connection, case)
    return {f"{name}_{row['id']}": row[name] for row in given for name in ("text", "team")}


def _published_answers(connection: Connection, case: Mapping[Any, Any]) -> Sequence[RowMapping]:
    query = select(answers).filter_by(feedback=case["id"], state=AnswerState.PUBLISHED)
    return connection.execute(query.order_by(answers.c.id)).mappings().all()


class ScreenForm(WordsForm):
    body = TextField("screening.body", required=True)
    urgent = ChoiceField("screening.urgent", YES_NO, default="no")
    lead = Body("")

    def validate_body(self, field: Field) -> None:
        self.lead = self.body_in(field)


class PassForm(CaseForm):
    body = TextField("screening.body", required=True, width=6)
    why = LongTextField("office.reason", required=True, longest=1000, validators=[_impersonal])

    def validate_body(self, field: Field) -> None:
        self.lead = self.body_in(field)


class PersonForm(CaseForm):
    person = NameField("screening.person", required=True, width=6)


class ElsewhereForm(CaseForm):
    reason = ChoiceField("office.reason", ELSEWHERE, default=Reason.OUT_OF_SCOPE)
    where_to = LongTextField("screening.where_to", required=True, longest=1000)


class MergeForm(CaseForm):
    code = TextField("screening.other_code", required=True)

    def validate_code(self, field: Field) -> None:
        if (row := store.by_code(self.connection, field.data)) is None:
            raise Invalid(field, "screening.no_such_code")
        self.into = row


class QuestionForm(CaseForm):
    question = LongTextField("screening.question", required=True, longest=500)


class ReplyForm(CaseForm):
    reply = LongTextField("screening.voice_reply", longest=2000)


class ExtensionForm(CaseForm):
    decision = ChoiceField("screening.decision", DECISIONS, required=True)
    why = LongTextField("office.reason", required=True, longest=1000)


class RemindForm(CaseForm):
    note = LongTextField("screening.note", longest=500)


class LetterForm(CaseForm):
    kind = ChoiceField("triage.kind", LETTERS, required=True)
    neutral = NeutralSummaryField()


class SecretForm(CaseForm):
    sure = ChoiceField("screening.sure", {"yes": "screening.yes"}, required=True)
