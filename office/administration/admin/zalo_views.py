"""Connects the council's Official Account at Zalo. The HTTP client is imported on first use."""

import secrets

from sqlalchemy import Engine, func, select
from starlette.responses import Response

from db.engine import write
from hub.auth.service import MINUTE
from hub.errors import UserError
from hub.settings import Settings
from hub.web.guard import token_matches
from hub.web.requests import PageRequest
from office.administration.admin.connections import require_testable, run_test
from office.administration.admin.log import log_action
from office.administration.admin.pages import CONNECTIONS_PATH
from office.kit.connections import ServiceConnection, ServiceError, current_settings
from office.kit.connections.tables import connection_status
from office.kit.jobs.queue import queue_time
from office.kit.zalo.outbox import IN_FLIGHT, schedule_sending
from office.kit.zalo.tables import State, account, consents, messages

PATH = f"{CONNECTIONS_PATH}/zalo"
CALLBACK = f"{PATH}/callback"
STATE_LIFETIME = 30 * MINUTE


def callback(request: PageRequest) -> Response:
    """Exchange the code with which Zalo sends the administrator back for tokens.

    The signed `state` shows that this session has lately given its second factor.
    """
    from office.kit.zalo import tokens

    office = request.site.office
    settings = current_settings(office, request.site.auth.settings)
    nonce, _, signature = request.query.get("state", "").rpartition("-")
    is_ours = token_matches(signature, _sign(request, "zalo state", nonce))
    if not is_ours or request.now > int(nonce.partition("-")[0]) + STATE_LIFETIME:
        raise UserError("zalo.state_expired")
    if not (request.query.get("code") and _is_set_up(settings)):
        raise UserError("zalo.not_granted")
    require_testable(request)

    def connect() -> None:
        verifier = _sign(request, "zalo verifier", nonce)
        tokens.connect(office, settings, request.query["code"], verifier)
        log_action(request, "zalo.log_connected")
        _test(office, settings)

    run_test(request, "zalo", connect)
    return request.redirect(f"{PATH}?tested=zalo")


def disconnect(request: PageRequest) -> Response:
    with write(request.site.office) as connection:
        connection.execute(account.delete())
        connection.execute(connection_status.delete().filter_by(name="zalo"))
    log_action(request, "zalo.log_disconnected")
    return request.redirect(PATH)


def resend(request: PageRequest) -> Response:
    with write(request.site.office) as connection:
        now = queue_time(connection)
        unconfirmed = messages.update().filter_by(state=State.UNCONFIRMED)
        unconfirmed = unconfirmed.where(messages.c.sent_at < now - IN_FLIGHT)
        connection.execute(unconfirmed.values(state=State.WAITING, at=now, next_at=0))
        schedule_sending(connection)
    log_action(request, "zalo.log_resent")
    return request.redirect(PATH)


def _sign(request: PageRequest, purpose: str, nonce: str) -> str:
    """Return a signature of the nonce for this session, as long as a PKCE verifier must be."""
    content = f"{request.session.id} {nonce}".encode(errors="replace")
    return request.site.auth.key.digest(purpose, content).hex()[:43]


def _is_set_up(settings: Settings) -> bool:
    return settings.uses_zalo and bool(settings.zalo_secret)


def _test(office: Engine, settings: Settings) -> None:
    """Test the connection by reading the template, and schedule the waiting messages."""
    from office.kit.zalo import client, tokens

    token = tokens.access_token(office, settings)
    try:
        client.check_template(settings, token)
    except ServiceError as error:
        if error.reason != client.BAD_TOKEN:
            raise
        client.check_template(settings, tokens.access_token(office, settings, rejected=token))
    finally:
        with write(office) as connection:
            schedule_sending(connection)


def _load(request: PageRequest, settings: Settings) -> dict[str, object]:
    from office.kit.zalo import client, tokens

    callback_url = settings.public_origins[0] + CALLBACK
    nonce = f"{request.now}-{secrets.token_hex(8)}"
    state = f"{nonce}-{_sign(request, 'zalo state', nonce)}"
    verifier = _sign(request, "zalo verifier", nonce)
    by_state = select(messages.c.state, func.count()).group_by(messages.c.state)
    return {
        "callback": callback_url,
        "permission": client.permission_url(settings, callback_url, state, verifier),
        "connected": tokens.is_connected(request.db, settings),
        "recipients": request.db.scalar(select(func.count()).where(~consents.c.refused)),
        "counts": {row[0]: row[1] for row in request.db.execute(by_state)},
    }


CONNECTION = ServiceConnection(
    name="zalo",
    title="zalo.connection",
    about="zalo.connection_about",
    is_set_up=_is_set_up,
    test=_test,
    template="admin/zalo.html",
    load=_load,
)
