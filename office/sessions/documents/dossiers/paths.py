"""The URLs of the pages about a session's documents."""

from collections.abc import Iterable
from urllib.parse import quote, urlencode

from office.kit.slice import SESSION

LIST = f"{SESSION}/documents"
ITEM = LIST + "/items/{item}"
VERSION = LIST + "/versions/{version}"  # what can be done to it lies below
READ = "/office/documents/versions/{version}"
GENERAL = "-"  # stands in an address for the session as a whole


def list_path(session: int) -> str:
    return LIST.format(session=session)


def item_path(session: int, item: str) -> str:
    return ITEM.format(session=session, item=quote(item or GENERAL, safe=""))


def version_path(session: int, version: int) -> str:
    return VERSION.format(session=session, version=version)


def read_path(version: int) -> str:
    return READ.format(version=version)


def back_path(session: int, item: str | None) -> str:
    return item_path(session, item) if item else list_path(session)


def issue_path(session: int, versions: Iterable[int], item: str | None = None) -> str:
    query = urlencode({"versions": ",".join(map(str, versions)), "back": item or ""}, safe=",")
    return f"{list_path(session)}/issue?{query}"


def widen_path(session: int, versions: Iterable[int], item: str | None = None) -> str:
    return f"{issue_path(session, versions, item)}&widen"


def after(path: str, did: str, count: int = 1, left: int = 0) -> str:
    return f"{path}?{urlencode({'did': did, 'count': count, 'left': left})}"


def item_in(raw_value: str) -> str:
    """Return the item that an address names, or "" for the session as a whole."""
    return "" if raw_value == GENERAL else raw_value


def public_copy_path(version: int) -> str:
    return f"{read_path(version)}/public-copy"
