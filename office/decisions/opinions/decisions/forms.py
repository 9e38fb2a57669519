"""The form of a written decision, and the usual matters that it can start from."""

import re
from collections.abc import Mapping
from datetime import datetime

from msgspec import to_builtins

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.state.host_state import Body, BodyKind
from office.decisions.opinions.decisions.rules import TYPED_FIELDS, Decision
from office.decisions.opinions.forms import deadline_of
from office.kit.council.profile import current_profile
from office.kit.formats import to_iso_datetime
from office.kit.forms import DateField, Field, Form, Invalid, LongTextField, SelectField, TextField
from office.kit.forms.hour_field import HourField
from office.papers.paperwork.drafts import say

# Article 23(1) of the province's model regulations, and 22(1) of the communes'.
PROVINCE_MATTERS = ("ratify_election", "ratify_removal")
COMMON_MATTERS = ("committee_size", "committee_members", "committee_leaving", "resignation")
BLANK = re.compile(r"\[[^\[\]]*…\]")


class DecisionForm(Form):
    body = SelectField("decisions.body", required=True, width=6, unknown="decisions.choose_body")
    question = TextField("decisions.question", required=True, width=6, longest=300)
    about = LongTextField("opinions.about")
    submission = TextField("decisions.submission", width=6, longest=300)
    wording = LongTextField("decisions.wording", longest=8000)
    day = DateField("opinions.day", required=True, deadline=True)
    hour = HourField("opinions.hour", default="17:00", width=3)

    def __init__(
        self,
        language: str,
        sent: Mapping[str, str] | None,
        stored: Mapping[str, object] | None,
        bodies: Mapping[str, Body],
    ) -> None:
        super().__init__(language, sent, stored)
        self.bodies = bodies
        self.body.choices = {key: body.name for key, body in bodies.items()}

    def validate_question(self, field: Field) -> None:
        _refuse_blanks(field)

    def validate_wording(self, field: Field) -> None:
        """Refuse unfilled blanks. Only the Standing Committee may word a resolution."""
        _refuse_blanks(field)
        body = self.bodies.get(self.body.data)
        if body and body.kind is not BodyKind.STANDING:
            raise Invalid(field, "decisions.no_resolution")

    def row(self) -> dict[str, object]:
        return {
            "body": to_builtins(self.bodies[self.body.data]),
            "question": self.question.data,
            "about": self.about.data,
            "submission": self.submission.data,
            "wording": self.wording.data,
            "deadline": deadline_of(self.day.data, self.hour.data),
        }


def _refuse_blanks(field: Field) -> None:
    """Refuse a field that still has a blank of the prepared wording, such as `[tên…]`."""
    if blank := BLANK.search(field.data):
        raise Invalid(field, "decisions.fill_in", blank=blank[0])


def as_typed(decision: Decision) -> dict[str, object]:
    deadline = localtime(decision.deadline)
    words = {name: getattr(decision, name) or "" for name in TYPED_FIELDS}
    return words | {"body": decision.body.key, "day": deadline.date(), "hour": f"{deadline:%H:%M}"}


def read_received_at(sent: Mapping[str, str]) -> int | None:
    """Return when a paper ballot was received, or None if neither day nor hour was typed."""
    day, hour = sent.get("day", "").strip(), sent.get("hour", "").strip()
    if not day and not hour:
        return None
    if not day or not hour:
        raise UserError("decisions.received_needed")
    then = datetime.fromisoformat(to_iso_datetime(day, hour))
    return deadline_of(then.date(), f"{then:%H:%M}")


def usual_matters() -> tuple[str, ...]:
    """Return the matters that have a prepared wording.

    A commune has no council below it, and so nothing to ratify.
    """
    return COMMON_MATTERS if current_profile().is_commune else PROVINCE_MATTERS + COMMON_MATTERS


def prepared_wording(matter: str) -> dict[str, object]:
    return {
        "question": say(f"decisions.question_{matter}"),
        "wording": say(f"decisions.articles_{matter}"),
    }
