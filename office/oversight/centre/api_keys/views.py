"""The page on which keys are made and revoked."""

from sqlalchemy import select
from starlette.responses import Response

from hub.auth import accounts
from hub.web.requests import PageRequest
from office.casework.feedback import store
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all, get_or_404
from office.kit.formats import parse_id
from office.kit.forms import ChoiceField, Form, NumberField, TextField
from office.kit.forms.fields import Invalid
from office.kit.rendering import render
from office.oversight.centre.api_keys import keys
from office.oversight.centre.api_keys.tables import ApiKey, api_keys

PATH = "/office/centre/keys"
SHOWN = 500


class _ListedKey(ApiKey, frozen=True):
    maker: str | None
    holder: str | None
    has_lapsed: bool


class KeyForm(Form):
    name = TextField("api_keys.name", required=True, longest=100, width=6)
    purpose = ChoiceField(
        "api_keys.purpose",
        {purpose.value: f"api_keys.purpose_{purpose}" for purpose in keys.Purpose},
        required=True,
    )
    an_hour = NumberField("api_keys.an_hour", default=keys.USUAL_AN_HOUR)

    def validate_an_hour(self, field: NumberField) -> None:
        if not 0 < field.data <= keys.MOST_AN_HOUR:
            raise Invalid(field, "api_keys.out_of_range", most=field.format(keys.MOST_AN_HOUR))


def list_page(request: PageRequest, form: KeyForm | None = None, secret: str = "") -> Response:
    order = api_keys.c.revoked_on.is_not(None), api_keys.c.id.desc()
    lapsed = keys.has_lapsed(request.today).label("has_lapsed")
    query = select(api_keys, keys.MAKER.label("maker"), keys.holder().label("holder"), lapsed)
    rows = fetch_all(request.db, _ListedKey, query.order_by(*order).limit(SHOWN))
    again = "again" in request.query
    values = {"rows": rows, "secret": secret, "portal": request.site.auth.settings.portal_url}
    names = accounts.names(request.site.auth)
    form = form or KeyForm(request.user.language)
    return render(request, "api_keys/page.html", form=form, again=again, names=names, **values)


def make(request: PageRequest) -> Response:
    """Make a key and show its secret. This response is the only place where it ever appears."""
    form, secret = KeyForm(request.user.language, request.form), keys.new_secret()
    if not form.accepted():
        return list_page(request, form)
    run_idempotent(request, lambda tx: keys.add(tx, secret, **form.data))
    is_new = keys.find_valid(request.db, secret, form.data["purpose"])
    return list_page(request, secret=secret) if is_new else request.redirect(f"{PATH}?again")


def revoke(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        key = get_or_404(tx.connection, ApiKey, parse_id(request.path["id"]))
        tx.update(api_keys, key.id, revoked_on=key.revoked_on or store.today_of(tx))
        return True

    run_idempotent(request, work)
    return request.redirect(PATH)
