"""The page that ends a term: who leaves, who takes their work, and whose accounts close."""

from msgspec.structs import replace
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.accounts.management import close_account
from office.council.roster.paths import HANDOVER, PATH
from office.council.roster.term_end import DepartingDelegate, list_holders, term_change
from office.council.roster.views import undoable
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.holdings import handover
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render

FIELDS = 5000


def page(request: PageRequest, error: UserError | None = None) -> Response:
    change = term_change(request.db, request.today)
    if change is None:
        return request.redirect(PATH)
    holders = list_holders(request.db, request, change)
    done = undoable(request)
    closed = {each.person for each in accounts.list_accounts(request.site.auth) if each.closed}
    rows = [row for each in holders for listing in each.listings for row in listing.rows]
    return render(
        request,
        "roster/term_end.html",
        409 if error else 200,
        refusal=error,
        change=change,
        is_ahead=change.day > request.today,
        holders=holders,
        locked_out=[each.name for each in change.new.values() if each.person in closed],
        held=sum(len(row.things) for row in rows),
        unowned=sum(len(row.things) for row in rows if row.chosen == handover.KEEP),
        closable=[each.person for each in holders if each.may_close],
        ticked=request.form_lists.get("close", ()),
        sections=load_sections(request, Slot.TERM_END, str(change.day)) if change.new else [],
        done=done,
        is_saved="saved" in request.query and not error,
    )


def save(request: PageRequest) -> Response:
    """Carry out every choice, or none if the list or anybody's work has changed meanwhile."""
    wanted = set(request.form_lists.get("closable" if "close_all" in request.form else "close", ()))
    closing: list[DepartingDelegate] = []

    def work(tx: Change) -> bool:
        change = term_change(tx.connection, request.today)
        holders = list_holders(tx.connection, request, change) if change else []
        closing.extend(each for each in holders if each.may_close and each.person in wanted)
        is_answered = all(handover.is_answered(request, each.listings) for each in holders)
        if not is_answered or len(closing) < len(wanted):
            raise UserError("holdings.changed")
        for holder in holders:
            handover.carry_out(tx, holder.departure, holder.listings)
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return page(request, error)
    for holder in closing:
        close_account(replace(request, form=handover.choices_of(holder.listings)), holder.person)
    return request.redirect(f"{HANDOVER}?saved")
