"""Look up the owner of a card that was scanned at the desk or at an entrance."""

from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hub.auth import accounts
from hub.auth.limits import address_key
from hub.web.users import Site, User

MAX_DIGITS = 64


async def card_owner(request: Request) -> Response:
    """Answer `{"person": id}` for the digits of a personal card or a delegate's number."""
    async with request.form(max_files=0, max_fields=1) as form:
        digits = str(form.get("digits", ""))[:MAX_DIGITS]
    return await run_in_threadpool(_look_up, request, digits)


def _look_up(request: Request, digits: str) -> Response:
    site: Site = request.app.state.site
    user: User = request.state.user
    if not site.auth.addresses.take(address_key(user.address), site.now()):
        return JSONResponse({"reason": "doors.too_many"}, 429)
    with site.auth.engine.connect() as connection:
        row = accounts.row_by_identifier(connection, digits.strip())
    if row is None or row["closed"]:
        return JSONResponse({"reason": "doors.no_such_number"}, 400)
    return JSONResponse({"person": row["person"]})


ROUTES = [Route("/card", card_owner, methods=["POST"])]
