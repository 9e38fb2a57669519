"""The link by which a reporter acts from any device. Its key is derived and never stored."""

from base64 import b32encode
from hmac import compare_digest

from sqlalchemy import Connection, select

from hub.auth.keys import Key
from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback.tables import Reporter, reporters
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id

SIGNATURE_LENGTH = 20  # 100 bits, short enough for a text message


def link_url(settings: Settings, code: str, reporter: Reporter) -> str:
    """Return the address at which a reporter follows their case.

    The key follows the `#`, which a browser sends to no server, proxy or other site.
    """
    key = link_key(identity.key_of(settings), reporter)
    return f"{settings.portal_url}/feedback/{code}#k={key}"


def link_key(seal: Key, reporter: Reporter) -> str:
    """Return the key of a reporter's link: their id, an `x` and a signature."""
    signed = b32encode(seal.digest("link", reporter.key.encode())).decode().lower()
    return f"{reporter.id}x{signed[:SIGNATURE_LENGTH]}"


def key_in(raw_value: str) -> str:
    """Return the key from a pasted link or key.

    A link copied from a message may include the full stop of its sentence.
    """
    return raw_value.rpartition("#k=")[2].strip(" .\t\r\n")


def find_key_holder(
    connection: Connection, seal: Key, case_id: int, raw_value: str
) -> Reporter | None:
    """Return this case's reporter who owns a phone's key, a link's key or a whole link, or None."""
    key = key_in(raw_value)
    reporter = identity.find_reporter_by_key(connection, key) or _reporter_by_link_key(
        connection, seal, key
    )
    return reporter if reporter and reporter.feedback == case_id else None


def _reporter_by_link_key(connection: Connection, seal: Key, key: str) -> Reporter | None:
    """Return the reporter whose link has this key, or None if its signature is wrong."""
    query = select(reporters).filter_by(id=parse_id(key.partition("x")[0]))
    reporter = fetch_first(connection, Reporter, query)
    if reporter is None or not key.isascii():
        return None
    valid_keys = (link_key(fallback, reporter) for fallback in seal.with_fallbacks)
    return reporter if any(compare_digest(key, valid_key) for valid_key in valid_keys) else None
