"""Opens VNPT SmartCA or Viettel MySign, and declares both for the administrator's page."""

from functools import partial

from sqlalchemy import Engine

from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections import ServiceConnection
from office.papers.signing.mobile.accounts import read_accounts
from office.papers.signing.mobile.services import NAMES, Service, clean_user_id, is_set_up


def open_service(name: str, settings: Settings, user_id: str) -> Service:
    from office.papers.signing.mobile.mysign import MySign  # httpx2 is slow to import
    from office.papers.signing.mobile.smartca import SmartCA

    if not is_set_up(name, settings):
        raise UserError("mobile.not_set_up")
    return SmartCA(settings, user_id) if name == "smartca" else MySign(settings, user_id)


def _test(name: str, office: Engine, settings: Settings) -> None:
    """Test a service by listing a signer's certificates. Neither has a call without a signer."""
    linked = (account.user_id for account in read_accounts(office, settings, service=name))
    user_id = getattr(settings, f"signing_{name}_test_user") or next(linked, "")
    if not user_id:
        raise UserError("mobile.no_test_user")
    open_service(name, settings, clean_user_id(user_id)).credentials()


CONNECTIONS = [
    ServiceConnection(
        name=name,
        title=f"mobile.connection_{name}",
        about=f"mobile.about_{name}",
        is_set_up=partial(is_set_up, name),
        test=partial(_test, name),
    )
    for name in NAMES
]
