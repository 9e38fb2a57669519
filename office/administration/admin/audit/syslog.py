"""Write entries as syslog messages (RFC 5424), and deliver them over TLS (RFC 5425)."""

import fcntl
import json
import socket
import ssl
import sys
import termios
from collections.abc import Iterable, Iterator, Mapping
from urllib.parse import urlsplit

import msgspec

from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.administration.admin.audit.entries import FieldChange, LogEntry, Value
from office.administration.admin.audit.names import sheet_holder_name
from office.kit.connections import ServiceError
from office.kit.connections.tls import certificate_fault, tls_context

FACILITY = 13  # log audit
APP_NAME = "nghitruong"
MAX_MESSAGE_BYTES = 8000  # RFC 5425 recommends that collectors take 8192; rsyslog takes 8096
MAX_VALUE_LENGTH = 500
MAX_VALUE_BYTES = 1500  # an escaped letter takes six, or twelve
TIMEOUT_SECONDS = 5.0
HANG_UP_SECONDS = 0.5


def sender_name(settings: Settings) -> str:
    """Return the council's host name, which tells apart the councils of a province's server."""
    host = urlsplit(settings.public_origins[0]).hostname or ""
    return host if host.isascii() and 0 < len(host) <= 255 else "-"


def collector_name(settings: Settings) -> str:
    """Return the collector's host and port, under which its progress through the log is stored."""
    return f"{settings.syslog_host}:{settings.syslog_port}"


def format_messages(entry: LogEntry, host: str, names: Mapping[str, str]) -> Iterator[bytes]:
    """Yield an entry's message, or several with the same id if its changes do not fit into one."""
    part: list[FieldChange] = []
    for change in entry.changes:
        short = FieldChange(change.field, _shorten(change.before), _shorten(change.after))
        if part and len(_message(entry, host, names, [*part, short])) > MAX_MESSAGE_BYTES:
            yield _message(entry, host, names, part)
            part = []
        part.append(short)
    yield _message(entry, host, names, part)


def deliver(settings: Settings, messages: Iterable[bytes]) -> None:
    """Send messages on a connection of their own, or raise `ServiceError`.

    Syslog has no acknowledgement, so the way in which the connection ends must stand for one.
    """
    context = _context(settings)
    host = settings.syslog_host
    try:
        with (
            socket.create_connection((host, settings.syslog_port), TIMEOUT_SECONDS) as plain,
            context.wrap_socket(plain, server_hostname=host) as connection,
        ):
            for message in messages:
                connection.sendall(b"%d %b" % (len(message), message))
            _require_still_open(connection)
            _close_in_order(connection)
    except (OSError, UnicodeError) as error:
        if fault := certificate_fault(error):
            raise ServiceError("audit.untrusted", fault, host=host) from None
        raise ServiceError("audit.unreachable", str(error), temporary=True, host=host) from None


def _context(settings: Settings) -> ssl.SSLContext:
    context = tls_context()
    if settings.syslog_client_certificate:
        try:  # without a password, OpenSSL would ask the terminal for one
            context.load_cert_chain(settings.syslog_client_certificate, password="")
        except OSError as error:
            raise ServiceError("audit.client_certificate", str(error)) from None
    return context


def _require_still_open(connection: ssl.SSLSocket) -> None:
    """Raise if the collector hangs up or answers. In TLS 1.3 it refuses us after the handshake."""
    connection.settimeout(HANG_UP_SECONDS)
    try:
        answer = connection.recv(1)
    except TimeoutError:
        connection.settimeout(TIMEOUT_SECONDS)
        return
    raise ConnectionError("Not a syslog collector" if answer else "Closed by the collector")


def _close_in_order(connection: ssl.SSLSocket) -> None:
    """Send close_notify. Raise unless the collector, or at least its machine, has every byte.

    A collector that closes only after we did has read all that came before. Some never answer,
    and RFC 5425, 4.4, lets a sender close without waiting.
    """
    try:
        connection.unwrap()
    except ssl.SSLEOFError:  # it closed without its own close_notify
        pass
    except TimeoutError:
        if _unacknowledged_bytes(connection):
            raise


def _unacknowledged_bytes(connection: socket.socket) -> int:
    """Return how many sent bytes the other side's TCP has not confirmed."""
    return int.from_bytes(fcntl.ioctl(connection, termios.TIOCOUTQ, bytes(4)), sys.byteorder)


def _message(
    entry: LogEntry, host: str, names: Mapping[str, str], changes: list[FieldChange]
) -> bytes:
    action = f"{entry.action}.{entry.operation}" if entry.operation else entry.action
    time = localtime(entry.place.at).replace(microsecond=entry.place.at % SECOND).isoformat()
    header = f"<{FACILITY * 8 + entry.severity}>1 {time} {host} {APP_NAME} - {action[:32]} - "
    body = {
        "id": entry.place.id,
        "category": entry.category,
        "action": action,
        "actor": entry.actor,
        "actor_name": _shorten(names.get(entry.actor) or sheet_holder_name(entry.actor, "en")),
        "address": entry.address,
        "subject": _shorten(entry.subject),
        "subject_name": _shorten(names.get(entry.subject)),
        "details": {name: _shorten(value) for name, value in entry.details.items()},
        "changes": changes,
    }
    # RFC 5424 wants a byte order mark before UTF-8, which collectors pass on to their JSON
    # parsers. ASCII needs none.
    return (header + json.dumps(msgspec.to_builtins(body), separators=(",", ":"))).encode()


def _shorten(value: Value) -> Value:
    if not isinstance(value, str):
        return value
    kept = value[:MAX_VALUE_LENGTH]
    while len(json.dumps(kept)) > MAX_VALUE_BYTES:
        kept = kept[:-10]
    return value if kept == value else f"{kept}…"
