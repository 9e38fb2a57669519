"""What the centre's staff type about a case."""

from collections.abc import Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.casework.feedback import store
from office.casework.feedback.intake import KINDS
from office.casework.feedback.rules import AnswerState, Reason, State
from office.casework.feedback.screening.queries import Leads
from office.casework.feedback.tables import CaseAnswer, FeedbackCase, answers
from office.casework.letters.forms import NeutralSummaryField
from office.casework.letters.rules import Kind
from office.casework.petitions.directory import Directory
from office.council.maps.queries import commune_at, villages_of
from office.kit.database.records import fetch_all
from office.kit.derived_columns import text_key
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, Field, Form, Invalid, LongTextField, NameField, TextField
from office.kit.rights.bodies import Body
from office.text.privacy.forms import ScreenedForm
from office.text.privacy.reporters import numbers_in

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
    unscreened: Sequence[str] = ("body", "code")  # they only choose a stored row

    def __init__(
        self, connection: Connection, request: PageRequest, initial: Mapping[str, Any] | None = None
    ) -> None:
        super().__init__(
            request.user.language, request.form or None, None if request.form else initial
        )
        self.connection, self.request = connection, request

    def body_in(self, field: Field) -> Body:
        """Return the body that a field names.

        It must be one of the office's listed units, since only those have people to answer.
        """
        units = Leads(self.connection, self.request.today).units
        body = Body(**Directory(self.connection).body(field.data))
        if body.unit not in units:
            close = get_close_matches(field.data, [unit.name for unit in units.values()], 1)
            raise Invalid(field, "screening.no_such_body", close[0] if close else "")
        return body


def _refuse_personal_numbers(_: Form, field: Field) -> None:
    if results := numbers_in(field.data):
        raise Invalid(field, "screening.has_number", number=results[0])


class WordsForm(CaseForm):
    """Edits the text that the lead reads, and that the public reads if the centre allows it."""

    title = TextField(
        "screening.field_title", required=True, width=6, validators=[_refuse_personal_numbers]
    )
    text = LongTextField(
        "screening.field_text", longest=6100, validators=[_refuse_personal_numbers]
    )
    kind = ChoiceField("screening.kind", KIND_WORDS, required=True)
    commune = NameField("screening.commune")
    moved_lead = NameField("screening.moved_lead", required=True, width=6)
    moved_position = ChoiceField("screening.moved_position", POSITIONS, required=True, width=6)
    village = TextField("screening.village", validators=[_refuse_personal_numbers])
    public = ChoiceField("screening.public", YES_NO, default="no")
    public_place = ChoiceField("screening.public_place", YES_NO, default="no")

    def screened_fields(self) -> list[Field]:
        """Return the fields to check for personal data.

        The answers are left out, and so is a listed village, which may be named after a person.
        """
        listed = villages_of(self.connection, parse_id(self.commune.data))
        return [self.title, self.text, *([] if self.village.data in listed else [self.village])]

    def ask_about_move(self, leads: Leads, case: FeedbackCase, lead: str) -> None:
        """Remove the questions about lead and position, unless a corrected commune raises them.

        The first is asked if the old commune's own body leads the case, the second if the position
        lies outside the new commune.
        """
        old, new = case.commune, parse_id(self.commune.data)
        is_moved = bool(new) and new != old
        can_pass = case.state in (State.RECEIVED, State.HANDLING, State.ASKING)
        new_lead = leads.of_commune(new)
        if is_moved and can_pass and lead and lead != new_lead and lead == leads.of_commune(old):
            self.moved_lead.choices = ({MOVE: new_lead} if new_lead else {}) | {KEEP: lead}
        else:
            del self["moved_lead"]
        position = case.position if is_moved else None
        commune_at_position = (commune_at(self.connection, position) or old) if position else None
        if commune_at_position in (None, new):
            del self["moved_position"]

    def new_lead(self) -> Body | None:
        """Return the new commune's body, if the clerk has chosen to pass the case to it."""
        if self.data.get("moved_lead") != MOVE or MOVE not in self.moved_lead.choices:
            return None
        return Body(**Directory(self.connection).body(self.moved_lead.choices[MOVE]))

    def answer_fields(self, case: FeedbackCase) -> dict[int, dict[str, str]]:
        """Return by id the texts of the published answers, as edited here."""
        typed = {entry.name: entry.data for entry in self if entry.name in self.request.form}
        return {
            answer.id: {
                name: typed.get(f"{name}_{answer.id}", getattr(answer, name))
                for name in ("text", "team")
            }
            for answer in _published_answers(self.connection, case)
        }

    def offer(self, leads: Leads, current: int | None) -> None:
        """Fill the choice of communes: today's, and the `current` one even if it was merged."""
        places = (
            commune
            for commune in leads.places.values()
            if commune.exists(leads.today) or commune.id == current
        )
        ordered = sorted(places, key=lambda commune: text_key(commune.name))
        self.commune.choices = {str(commune.id): commune.title for commune in ordered}

    def columns(self, case: FeedbackCase) -> dict[str, Any]:
        commune = parse_id(self.commune.data) or None
        same = commune == case.commune
        place = case.place if same else self.commune.choices.get(self.commune.data, "")
        words = {value: self[value].data for value in ("title", "text", "kind", "village")}
        words["public_place"] = self.public_place.data == "yes"
        if self.data.get("moved_position") == REMOVE:
            words |= {"lat": None, "lon": None, "public_place": False}
        return words | {"commune": commune, "place": place, "public": self.public.data == "yes"}


def words_form_with_answers(connection: Connection, case: FeedbackCase) -> type[WordsForm]:
    """Return a `WordsForm` class with further fields for each published answer.

    Making a case public also publishes the answers that only its reporter could read so far.
    """
    fields: dict[str, Field] = {}
    for answer in _published_answers(connection, case):
        fields[f"text_{answer.id}"] = LongTextField("screening.answer_published")
        fields[f"team_{answer.id}"] = TextField("cases.team", width=6)
    return type("WordsAndAnswersForm", (WordsForm,), fields)


def answer_values(connection: Connection, case: FeedbackCase) -> dict[str, str]:
    published = _published_answers(connection, case)
    return {
        f"{name}_{answer.id}": getattr(answer, name)
        for answer in published
        for name in ("text", "team")
    }


def _published_answers(connection: Connection, case: FeedbackCase) -> Sequence[CaseAnswer]:
    query = select(answers).filter_by(feedback=case.id, state=AnswerState.PUBLISHED)
    return fetch_all(connection, CaseAnswer, query.order_by(answers.c.id))


class ScreenForm(WordsForm):
    body = TextField("screening.body", required=True)
    urgent = ChoiceField("screening.urgent", YES_NO, default="no")
    lead = Body("")

    def validate_body(self, field: Field) -> None:
        self.lead = self.new_lead() or self.body_in(field)


class PassForm(CaseForm):
    body = TextField("screening.body", required=True, width=6)
    why = LongTextField(
        "office.reason", required=True, longest=1000, validators=[_refuse_personal_numbers]
    )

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
        if (case := store.find_by_code(self.connection, field.data)) is None:
            raise Invalid(field, "screening.no_such_code")
        self.into = case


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
    unscreened = ("neutral",)  # its field has a stricter check
    kind = ChoiceField("triage.kind", LETTERS, required=True)
    neutral = NeutralSummaryField()


class SecretForm(CaseForm):
    sure = ChoiceField("screening.sure", {"yes": "screening.yes"}, required=True)
