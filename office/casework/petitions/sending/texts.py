"""The office's own words for its letters, with placeholders in square brackets."""

from sqlalchemy import Connection

from office.casework.petitions.sending.tables import wordings
from office.council.deadlines.reminder_days import DaysField
from office.kit.council.workspace import for_delegation
from office.kit.forms import Form, LongTextField, TextField
from office.papers.outgoing.letter_templates import TemplateField, Wording

SLOTS = ("body", "delegation", "council", "count", "limit", "round")
WORDED = ("transfer", "central", "urging", "delegation", "capacity", "recipients")
WORDING = Wording("sending", wordings, SLOTS, WORDED)


def addressee_of(connection: Connection, body: str, central: bool) -> str:
    """Return whom a letter goes to. The council reaches a central body through the delegation."""
    return WORDING.read(connection)["delegation"] if central and not for_delegation() else body


class WordingForm(Form):
    """The form for the templates and reminder days. An emptied template returns to the default."""

    signer = TextField("sending.field_signer")
    delegation = TextField("sending.field_delegation")
    before = DaysField("sending.field_before")
    after = DaysField("sending.field_after")
    transfer = TemplateField("sending.field_transfer", WORDING)
    central = TemplateField("sending.field_central", WORDING)
    urging = TemplateField("sending.field_urging", WORDING)
    capacity = LongTextField("sending.field_capacity", width=3, longest=200)
    recipients = LongTextField("sending.field_recipients", width=3, longest=1000)
