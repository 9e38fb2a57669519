"""The addresses of open data."""

from functools import partial

from portal.kit.page import Page
from portal.opendata.catalogue import catalogue
from portal.opendata.datasets import WRITERS, everything
from portal.opendata.page import page
from portal.opendata.serving import FRESH, served
from portal.opendata.shelf import download
from portal.opendata.single import SINGLES

_WHOLE = WRITERS | {
    "/data/all.zip": everything,
    "/data/catalogue.ttl": partial(catalogue, "turtle"),
    "/data/catalogue.jsonld": partial(catalogue, "json-ld"),
    "/data/catalogue.rdf": partial(catalogue, "xml"),
}

ROUTES = [
    Page("/data", page, cache=FRESH),
    *(Page(path, partial(download, path, write), for_apps=True) for path, write in _WHOLE.items()),
    *(served(path, write) for path, write in SINGLES.items()),
]
