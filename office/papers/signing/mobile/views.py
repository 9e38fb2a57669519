"""The page of a signer's accounts, and the page that waits for the phone."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import Connection, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.kinds import Mark
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.kit.text import format_timestamp
from office.kit.today import Todo
from office.papers.outgoing.series import COUNCIL
from office.papers.outgoing.tables import outgoing
from office.papers.signing.mobile import store
from office.papers.signing.mobile.accounts import read_accounts
from office.papers.signing.mobile.operations import link
from office.papers.signing.mobile.services import NAMES, offered
from office.papers.signing.mobile.store import PATH
from office.papers.signing.mobile.tables import Phase, PhoneBatch, accounts, batches
from office.papers.signing.papers import ISSUERS, papers
from office.papers.signing.stamps import Holder

RECENT = 10


def index(request: PageRequest, error: UserError | None = None) -> Response:
    own = {"person": request.session.person}
    newest = select(batches).filter_by(**own).order_by(batches.c.id.desc()).limit(RECENT)
    recent = fetch_all(request.db, PhoneBatch, newest)
    return render(
        request,
        "mobile/accounts.html",
        refusal=error,
        linked=read_accounts(request.site.office, request.site.auth.settings, **own),
        recent=recent,
        holders=_holders(request),
        services=offered(request.site.auth.settings),
        names=NAMES,
        typed=request.form,
        minute=format_timestamp,
    )


def save(request: PageRequest) -> Response:
    if "unlink" in request.form:
        own = accounts.delete().filter_by(person=request.session.person)
        with write(request.site.office) as connection:
            connection.execute(own.filter_by(id=parse_id(request.form["unlink"])))
        return request.redirect(PATH)
    seal = request.form.get("seal", "")
    name = _holders(request).get(seal)
    if name is None:
        raise UserError("doors.not_allowed")
    marks = {outline.mark for outline in known_outlines(request.site, request.user).values()}
    try:
        link(request, seal, Holder(name, trial=Mark.DEMONSTRATION in marks))
    except UserError as error:
        return index(request, error)
    return request.redirect(PATH)


def show_batch(request: PageRequest) -> Response:
    batch = _own_batch(request, request.db)
    items = store.items_of(request.db, batch.id)
    visible = papers(request, outgoing.c.id.in_(item.paper for item in items))
    return render(
        request,
        "mobile/batch.html",
        batch=batch,
        items=items,
        papers={paper.row.id: paper for paper in visible},
        service=NAMES[batch.service],
        label_of=partial(store.label_of, batch),
        load_error=store.load_error,
    )


def cancel(request: PageRequest) -> Response:
    """End the user's batch, unless its signatures have already been given."""
    with write(request.site.office) as connection:
        batch = _own_batch(request, connection)
        if batch.phase != Phase.FINISHING:  # a signature that was given is not taken back
            store.end_batch(connection, batch.id, UserError("mobile.cancelled"))
    return request.redirect(f"{PATH}/{batch.id}")


def phone_status(request: PageRequest) -> dict[str, int | None]:
    """Return the id of the user's running batch under "batch"; {} if no service is set up."""
    if not offered(request.site.auth.settings):
        return {}
    return {"batch": store.active_batch(request.db, request.session.person)}


def today(request: PageRequest) -> Iterator[Todo]:
    if batch := phone_status(request).get("batch"):
        t = partial(text, request.user.language)
        yield Todo(
            title=t("mobile.running"), path=f"{PATH}/{batch}", act=t("mobile.open"), urgent=True
        )


def _holders(request: PageRequest) -> dict[str, str]:
    """Return the names that the user may link an account for, by seal; "" is their own signature.

    Only the council's seal is offered here. Other bodies' seals are linked when first used.
    """
    holders = {"": request.user.name}
    if request.user.roles & ISSUERS:
        holders[COUNCIL] = request.site.auth.settings.signing_seal_name or request.site.council()
    return holders


def _own_batch(request: PageRequest, connection: Connection) -> PhoneBatch:
    """Return the batch whose id is in the path, or raise NotFound if it is not the user's."""
    id = parse_id(request.path["id"])
    return or_404(store.find_batch(connection, id=id, person=request.session.person))
