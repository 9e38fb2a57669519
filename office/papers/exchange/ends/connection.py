"""The axis on the administrator's page of connections."""

from sqlalchemy import Engine

from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections import ServiceConnection

TEST_SECONDS = 15.0
_REAL = ("exchange_protocol", ("vdxp", "gateway"))
_GATEWAY = ("exchange_protocol", ("gateway",))


def _test(_office: Engine, settings: Settings) -> int:
    """Return how many packages wait, as a test of the connection.

    The list of bodies is too large to fetch while a page waits.
    """
    from office.papers.exchange.ends.factory import open_end

    if (end := open_end(settings, TEST_SECONDS)) is None:
        raise UserError("exchange.not_set_up")
    return end.probe()


CONNECTION = ServiceConnection(
    name="exchange",
    title="ends.connection",
    about="ends.connection_about",
    is_set_up=lambda settings: settings.exchanges,
    test=_test,
    shown_if={
        "exchange_token": ("exchange_protocol", ("simple",)),
        "exchange_system_id": _REAL,
        "exchange_secret": _REAL,
        "exchange_token_url": _GATEWAY,
        "exchange_client_id": _GATEWAY,
        "exchange_username": _GATEWAY,
        "exchange_password": _GATEWAY,
        "exchange_paths": _GATEWAY,
        "exchange_scopes": _GATEWAY,
    },
)
