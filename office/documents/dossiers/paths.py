"""The addresses of the dossiers."""

from urllib.parse import quote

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
