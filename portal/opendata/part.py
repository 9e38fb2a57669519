"""The addresses of open data."""

from functools import partial

from portal.kit.page import Page
from portal.opendata.cache import download
from portal.opendata.datasets import WRITERS, Write, everything
from portal.opendata.published import PublicData
from portal.opendata.responses import FRESH, data_page
from portal.opendata.single import SINGLES
from portal.opendata.views import page


def catalogue(syntax: str, public: PublicData) -> bytes:
    from portal.opendata.catalogue import catalogue as write  # rdflib is large and seldom needed

    return write(syntax, public)


_WHOLE: dict[str, Write] = WRITERS | {
    "/data/all.zip": everything,
    "/data/catalogue.ttl": partial(catalogue, "turtle"),
    "/data/catalogue.jsonld": partial(catalogue, "json-ld"),
    "/data/catalogue.rdf": partial(catalogue, "xml"),
}

ROUTES = [
    Page("/data", page, cache=FRESH),
    *(Page(path, partial(download, path, write), for_apps=True) for path, write in _WHOLE.items()),
    *(data_page(path, write) for path, write in SINGLES.items()),
]
