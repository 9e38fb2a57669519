"""The page of the work and access that a person holds. Clerks see only unattended work."""

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.holdings import Departure, handover
from office.kit.holdings.departure import departure_of
from office.kit.roles import ADMINISTRATOR


def page(request: PageRequest) -> Response:
    everything = request.user.may(ADMINISTRATOR)
    departure = _departure(request.db, request)
    listings = handover.list_holdings(request.db, departure, everything=everything)
    return handover.render_listings(departure, listings)


def save(request: PageRequest) -> Response:
    everything = request.user.may(ADMINISTRATOR)

    def work(tx: Change) -> bool:
        departure = _departure(tx.connection, request)
        handover.review(tx.connection, departure, everything=everything)
        handover.hand_over(tx, departure, everything=everything)
        return True

    run_idempotent(request, work)
    return request.redirect(f"{request.user.path}?saved")


def _departure(connection: Connection, request: PageRequest) -> Departure:
    """Return the departure of the person in the URL. Only administrators also get their access."""
    person = accounts.find(request.site.auth, request.path["person"]).person
    departure = departure_of(connection, request, person)
    return replace(departure, work_only=not request.user.may(ADMINISTRATOR))
