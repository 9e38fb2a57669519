"""Enters a petition that a citizen has sent through the portal."""

from datetime import date

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.directory import Directory
from office.casework.petitions.meetings.store import session_of, usual_round
from office.casework.petitions.personal_data import require_checked
from office.casework.petitions.rules import Source
from office.kit.changes import Change
from office.kit.forms import Form, LongTextField, TextField


class OnlinePetitionForm(Form):
    text = LongTextField("petitions.text", required=True, longest=6000)
    place = TextField("petitions.place", longest=300)
    round = TextField("petitions.round", longest=300)

    def __init__(self, connection: Connection, request: PageRequest, text: str, place: str) -> None:
        initial = {"text": text, "place": place, "round": usual_round(connection, request)}
        super().__init__(
            request.user.language, request.form or None, None if request.form else initial
        )
        self.request = request

    @property
    def texts(self) -> list[str]:
        return [self.text.data, self.place.data]


def enter(tx: Change, form: OnlinePetitionForm, received: date) -> int:
    """Add the petition of a valid form and return its id.

    If the texts seem to hold personal data, the clerk must have ticked the confirmation.
    """
    require_checked(form.texts, form.request.form)
    return store.add(
        tx,
        text=form.text.data,
        received=received,
        source=Source.ONLINE,
        round=form.round.data,
        session=session_of(tx.connection, form.request, form.round.data),
        **Directory(tx.connection).place(form.place.data, received),
    )
