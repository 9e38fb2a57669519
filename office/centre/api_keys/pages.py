"""The page on which keys are made and revoked."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.centre.api_keys import keys
from office.centre.api_keys.tables import api_keys
from office.feedback import records
from office.kit.acts import act_once
from office.kit.forms import ChoiceField, Form, NumberField, TextField
from office.kit.forms.fields import Invalid
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = "/office/centre/keys"
SHOWN = 500


class KeyForm(Form):
    name = TextField("api_keys.name", required=True, longest=100, width=6)
    purpose = ChoiceField(
        "api_keys.purpose",
        {it.value: f"api_keys.purpose_{it}" for it in keys.Purpose},
        required=True,
    )
    an_hour = NumberField("api_keys.an_hour", default=keys.USUAL_AN_HOUR)

    def validate_an_hour(self, field: NumberField) -> None:
        if not 0 < field.data <= keys.MOST_AN_HOUR:
            raise Invalid(field, "api_keys.out_of_range", most=field.format(keys.MOST_AN_HOUR))


def every(ask: Ask, form: KeyForm | None = None, secret: str = "") -> Response:
    order = api_keys.c.revoked_on.is_not(None), api_keys.c.id.desc()
    with ask.site.office.connect() as connection:
        rows = connection.execute(select(api_keys).order_by(*order).limit(SHOWN)).all()
    status, again = 400 if form and form.errors else 200, "again" in ask.query
    values = {"rows": rows, "secret": secret, "portal": ask.site.doors.settings.portal_url}
    form = form or KeyForm(ask.here.language)
    return show(ask, "api_keys/page.html", status, form=form, again=again, **values)


def make(ask: Ask) -> Response:
    """The answer is the only place where the key ever stands."""
    form, secret = KeyForm(ask.here.language, ask.form), keys.new_secret()
    if not form.accepted():
        return every(ask, form)
    act_once(ask, lambda c: keys.add(c, secret, **form.data))
    with ask.site.office.connect() as connection:
        is_new = keys.valid(connection, secret, form.data["purpose"])
    return every(ask, secret=secret) if is_new else ask.go(f"{PATH}?again")


def revoke(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        row = records.read(c.connection, id_in(ask.path["id"]), api_keys)
        c.update(api_keys, row["id"], revoked_on=row["revoked_on"] or records.today_of(c))
        return True

    act_once(ask, work)
    return ask.go(PATH)
