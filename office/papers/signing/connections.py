"""The remote signing service and the time stamp server, as the administrator's connections."""

from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import Engine

from hub.errors import UserError
from hub.settings import Settings
from office.kit.connections import ServiceConnection, record_error, record_success
from office.kit.processes import apart
from office.papers.signing.child_tasks import Occasion


def _test_remote(_: Engine, settings: Settings) -> None:
    """Test the remote service by asking what it offers, which needs no account."""
    from office.kit.connections import http

    url = http.join_url(settings.signing_remote_url, "csc/v1/info")
    methods = http.request("POST", url, json={}).check().json().get("methods")
    if not (isinstance(methods, list) and "auth/login" in methods):
        raise UserError("signing.remote_unfit")


def _test_time(_: Engine, settings: Settings) -> None:
    apart(None, _request_time_stamp, settings)


def _request_time_stamp(settings: Settings) -> None:
    from office.papers.signing.pdf import pades

    pades.check_time_server(settings)


REMOTE = ServiceConnection(
    name="remote_signing",
    title="signing.connection_remote",
    about="signing.connection_remote_about",
    is_set_up=lambda settings: bool(settings.signing_remote_url),
    test=_test_remote,
)
TIME = ServiceConnection(
    name="time_stamps",
    title="signing.connection_time",
    about="signing.connection_time_about",
    is_set_up=lambda settings: bool(settings.signing_time_url),
    test=_test_time,
)
FAULTS = {"signing.remote_away": REMOTE, "signing.time_away": TIME, "signing.time_untrusted": TIME}


@contextmanager
def recording_use(office: Engine, occasion: Occasion, *, remote: bool = False) -> Iterator[None]:
    """Record for the administrator whether the block could use the remote and time services."""
    try:
        yield
    except UserError as error:
        if error.reason in FAULTS:
            record_error(office, FAULTS[error.reason].name, occasion.now, error)
        raise
    if remote:
        record_success(office, REMOTE.name, occasion.now)
    if occasion.settings.signing_time_url and not occasion.holder.trial:  # test keys get no stamp
        record_success(office, TIME.name, occasion.now)
