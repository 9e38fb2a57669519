"""The connections that slices declare, and what is known of each."""

from collections import defaultdict
from collections.abc import Callable
from typing import Any

from msgspec import Struct
from sqlalchemy import select

from hub.catalogue import catalogue, fill
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.administration.admin.pages import is_open_demonstration
from office.kit.connections import (
    SERVICE_CONNECTIONS,
    ServiceConnection,
    record_error,
    record_success,
)
from office.kit.connections.tables import connection_status
from office.kit.database.records import Record, fetch_first
from office.kit.registry import implementations_of


class ConnectionStatus(Record, frozen=True):
    name: str
    success_at: int | None
    error_at: int | None
    error: dict[str, Any] | None  # `reason` and `values`
    failing_since: int | None


class ConnectionSummary(Struct, frozen=True):
    service: ServiceConnection
    state: str  # "off", "untested", "working" or "failing"
    success_at: int | None = None
    error_at: int | None = None
    error: str = ""


def declared_connections() -> dict[str, ServiceConnection]:
    return {
        service.name: service
        for listed in implementations_of(SERVICE_CONNECTIONS)
        for service in listed
    }


def summarize(
    request: PageRequest, service: ServiceConnection, settings: Settings
) -> ConnectionSummary:
    if not service.is_set_up(settings):
        return ConnectionSummary(service, "off")
    query = select(connection_status).filter_by(name=service.name)
    status = fetch_first(request.db, ConnectionStatus, query)
    if status is None:
        return ConnectionSummary(service, "untested")
    state = "working" if status.failing_since is None else "failing"
    error = format_error(request.user.language, status.error) if status.error else ""
    return ConnectionSummary(service, state, status.success_at, status.error_at, error)


def format_error(language: str, error: dict[str, Any]) -> str:
    """Return the message for a stored error, with the service's own answer.

    Unknown keys and missing values are tolerated, since another version may have stored it.
    """
    reason = error["reason"]
    values = defaultdict(str, error["values"])
    message = fill(catalogue(language).get(reason, reason), values).strip()
    answer = str(values["answer"])
    return message if answer in message else f"{message} ({answer})"


def require_testable(request: PageRequest) -> None:
    """Raise a `UserError` in an open demonstration, or if the user has tested too often.

    A service may lock an account after many wrong sign-ins.
    """
    if is_open_demonstration(request):
        raise UserError("admin.open_demonstration")
    if not request.site.auth.codes.take(f"Test connection:{request.session.person}", request.now):
        raise UserError("admin.mail_too_many")


def run_test(request: PageRequest, name: str, test: Callable[[], object]) -> UserError | None:
    """Run a test, record its result and return its error."""
    try:
        test()
    except UserError as error:
        record_error(request.site.office, name, request.site.now(), error)
        return error
    record_success(request.site.office, name, request.site.now())
    return None
