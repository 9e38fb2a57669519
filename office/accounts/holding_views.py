"""The page of everything that a person holds."""

from starlette.responses import Response

from hub.auth import accounts
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.holdings import handover
from office.kit.holdings.departure import departure_of


def page(request: PageRequest) -> Response:
    """Show everything that somebody holds, whether or not they have left."""
    person = accounts.find(request.site.auth, request.path["person"]).person
    with request.site.office.connect() as connection:
        departure = departure_of(connection, request, person)
        listings = handover.list_holdings(connection, departure, everything=True)
    return handover.render_listings(departure, listings)


def save(request: PageRequest) -> Response:
    person = accounts.find(request.site.auth, request.path["person"]).person

    def work(tx: Change) -> bool:
        departure = departure_of(tx.connection, request, person)
        handover.review(tx.connection, departure, everything=True)
        handover.hand_over(tx, departure, everything=True)
        return True

    run_idempotent(request, work)
    return request.redirect(f"{request.user.path}?saved")
