"""The page on which a commune chooses the totals that its province gets."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.rendering import render
from office.oversight.centre.sharing.counting import count_totals
from office.oversight.centre.sharing.operations import last_sent, share, shared_names
from office.papers.exchange.levels import Relation, is_listed_as, superior_of

PATH = "/office/sharing"


def is_offered(request: PageRequest) -> bool:
    """Return whether the menu shows the page: only in a commune that can reach a superior."""
    if not (current_profile().is_commune and request.site.auth.settings.exchanges):
        return False
    return is_listed_as(request.db, Relation.SUPERIOR)


def page(request: PageRequest) -> Response:
    office, settings = request.site.office, request.site.auth.settings
    with office.connect() as connection:
        superior = superior_of(connection) if settings.exchanges else None
        values = {"shared": shared_names(connection), "last": last_sent(connection)}
    counted = count_totals(office, settings, request.today) if superior else {}
    return render(
        request,
        "sharing/page.html",
        200,
        superior=superior,
        counted=counted,
        year=request.today.year,
        **values,
    )


def save(request: PageRequest) -> Response:
    settings = request.site.auth.settings
    if not settings.exchanges:
        return request.redirect(PATH)
    names = () if "withdraw" in request.form else request.form_lists.get("total", ())
    counted = count_totals(request.site.office, settings, request.today)

    def work(tx: Change) -> bool:
        share(tx, settings.exchange_organ_id, names, counted)
        return True

    run_idempotent(request, work)
    return request.redirect(PATH)
