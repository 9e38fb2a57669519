"""The form for a finding, a reviewing body's verdict on whether another body's act is lawful."""

from sqlalchemy import Connection

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.council.units.forms import OfferedField
from office.kit.forms import ChoiceField, Field, Form, Invalid, LongTextField
from office.kit.rights import actor_of, may
from office.oversight.legal_review.queries import STANDING_COMMITTEE, WRITE
from office.oversight.legal_review.rules import Verdict
from office.oversight.legal_review.tables import StoredFinding
from office.papers.outgoing.series import issuing_units

_HINT = "legal_review.if_unlawful"


class FindingForm(Form):
    reviewer = OfferedField("legal_review.reviewer", width=3, unknown="parts.required")
    verdict = ChoiceField(
        "legal_review.verdict",
        {verdict.value: f"legal_review.verdict_{verdict}" for verdict in Verdict},
        required=True,
    )
    passage = LongTextField("legal_review.passage", optional_hint=_HINT)
    grounds = LongTextField("legal_review.grounds", optional_hint=_HINT)
    request = LongTextField("legal_review.request", optional_hint=_HINT)

    stored: StoredFinding | None = None

    def _refuse_former_reasons(self, field: Field) -> None:
        """Refuse a text that was written for an unlawful verdict, if the verdict is now lawful."""
        was_unlawful = self.stored is not None and self.stored.verdict == Verdict.UNLAWFUL
        is_unchanged = field.data and field.data == getattr(self.stored, field.name, None)
        if was_unlawful and self.verdict.data == Verdict.LAWFUL and is_unchanged:
            raise Invalid(field, "legal_review.former_reason")

    validate_passage = validate_grounds = validate_request = _refuse_former_reasons


def reviewers(connection: Connection, request: PageRequest) -> dict[str, str]:
    """Return the names of the bodies for which the user may record a finding, by their keys."""
    actor, names = actor_of(request), {}
    if may(actor, WRITE, {"unit": None}):  # also before the list of bodies is entered
        names[STANDING_COMMITTEE] = text(request.user.language, "outgoing.body_standing")
    for key, unit in issuing_units(connection).items():
        is_current = unit.last_day is None or unit.last_day >= request.today
        can_review = is_current and unit.kind in (STANDING_COMMITTEE, "committee")
        if can_review and may(actor, WRITE, {"unit": unit.id}):
            names[key] = unit.name
    return names


def finding_form(
    request: PageRequest, choices: dict[str, str], stored: StoredFinding | None = None
) -> FindingForm:
    """Return the form with these reviewers. An unlawful verdict makes its three texts required."""
    form = FindingForm(
        request.user.language, request.form or None, stored.as_dict() if stored else None
    )
    form.stored = stored
    form.reviewer.choices = choices
    if len(choices) == 1 and not form.reviewer.data:
        form.reviewer.data = next(iter(choices))
    if request.form.get("verdict") == Verdict.UNLAWFUL:
        form.passage.required = form.grounds.required = form.request.required = True
    return form
