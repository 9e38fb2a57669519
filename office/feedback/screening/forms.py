"""What the centre's staff type about a case."""

from __future__ import annotations

from difflib import get_close_matches
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.feedback import store
from office.feedback.intake import KINDS
from office.feedback.rules import AnswerState, Reason, State
from office.feedback.screening.queries import Leads
from office.feedback.tables import answers
from office.kit.derived_columns import text_key
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, Field, Form, Invalid, LongTextField, NameField, TextField
from office.kit.rights.bodies import Body
from office.letters.forms import NeutralSummaryField
from office.letters.rules import Kind
from office.maps.queries import commune_at, villages_of
from office.petitions.directory import Directory
from office.privacy.forms import ScreenedForm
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
KEEP, MOVE, REMOVE = "keep", "move", "remove"
POSITIONS = {REMOVE: "screening.position_remove", KEEP: "screening.position_keep"}


class CaseForm(ScreenedForm):
    """It starts with `begun`, and checks what was sent against the office's rows."""

    unscreened: Sequence[str] = ("body", "code")  # they only choose a stored row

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
    moved_lead = NameField("screening.moved_lead", required=True, width=6)
    moved_position = ChoiceField("screening.moved_position", POSITIONS, required=True, width=6)
    village = TextField("screening.village", validators=[_impersonal])
    public = ChoiceField("screening.public", YES_NO, default="no")
    public_place = ChoiceField("screening.public_place", YES_NO, default="no")

    def screened_fields(self) -> list[Field]:
        """Leave out a listed village, which may be named after a person, and the answers."""
        listed = villages_of(self.connection, parse_id(self.commune.data))
        return [self.title, self.text, *([] if self.village.data in listed else [self.village])]

    def ask_about_move(self, leads: Leads, case: Mapping[Any, Any], lead: str) -> None:
        """Keep the questions that a corrected commune raises about `lead` and the position."""
        old, new = case["commune"], parse_id(self.commune.data)
        is_moved = bool(new) and new != old
        can_pass = case["state"] in (State.RECEIVED, State.HANDLING, State.ASKING)
        heir = leads.of_commune(new)
        if is_moved and can_pass and lead and heir != lead == leads.of_commune(old):
            self.moved_lead.choices = ({MOVE: heir} if heir else {}) | {KEEP: lead}
        else:
            del self["moved_lead"]
        has_position = is_moved and case["lat"] is not None
        there = commune_at(self.connection, (case["lat"], case["lon"])) if has_position else None
        if not (has_position and (there or old) not in (None, new)):
            del self["moved_position"]

    def new_lead(self) -> Body | None:
        """Return the new commune's body, if the clerk has chosen to pass the case to it."""
        if self.data.get("moved_lead") != MOVE or MOVE not in self.moved_lead.choices:
            return None
        return Body(**Directory(self.connection).body(self.moved_lead.choices[MOVE]))

    def answer_fields(self, case: Mapping[Any, Any]) -> dict[int, dict[str, str]]:
        """Return by id the texts of the published answers, as edited here."""
        typed = {entry.name: entry.data for entry in self if entry.name in self.ask.form}
        return {
            answer["id"]: {
                name: typed.get(f"{name}_{answer['id']}", answer[name]) for name in ("text", "team")
            }
            for answer in _published_answers(self.connection, case)
        }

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
        if self.data.get("moved_position") == REMOVE:
            words |= {"lat": None, "lon": None, "public_place": False}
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
        self.lead = self.new_lead() or self.body_in(field)


class PassForm(CaseForm):
    body = TextField("screening.body", required=True, width=6)
    why = LongTextField("office.reason", required=True, longest=1000, validators=[_impersonal])

    def validate_body(self, field: Field) -> None:
        self.lead = self.body_in(field)


class PersonForm(CaseForm):
    person = NameField("screening.person", required=True, width=6)
    is_same_person = False  # the body's only account gave the first answer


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
    unscreened = ("reply",)  # kept with the reporter's words, which the centre alone reads
    reply = LongTextField("screening.voice_reply", longest=2000)


class ExtensionForm(CaseForm):
    decision = ChoiceField("screening.decision", DECISIONS, required=True)
    why = LongTextField("office.reason", required=True, longest=1000)


class RemindForm(CaseForm):
    note = LongTextField("screening.note", longest=500)


class LetterForm(CaseForm):
    unscreened = ("neutral",)  # the register of letters masks it
    kind = ChoiceField("triage.kind", LETTERS, required=True)
    neutral = NeutralSummaryField()


class SecretForm(CaseForm):
    sure = ChoiceField("screening.sure", {"yes": "screening.yes"}, required=True)
