"""The addresses of Open311. Without an ending they answer in XML, the standard's own format."""

from functools import partial

from hub.errors import UserError
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.open311 import serializers, services, submission
from portal.open311.formats import answering, refusing
from portal.open311.services import PATH

FRESH = 5  # seconds


def _nothing(_: PortalRequest) -> object:
    raise UserError("open311.no_resource")


_page = partial(Page, for_apps=True, refusing=refusing)
_DISCOVERY = answering("discovery", services.discovery)
_SEND, _NOTHING = answering("service_requests", submission.send), answering("errors", _nothing)
_READS = {
    "discovery": _DISCOVERY,
    "services": answering("services", services.services),
    "services/{code}": answering("service_definition", services.definition),
    "requests": answering("service_requests", serializers.requests),
    "requests/{code}": answering("service_requests", serializers.request),
    "tokens/{code}": answering("service_requests", serializers.token),
}

ROUTES = [
    *(
        _page(
            f"{PATH}/{name}{ending}",
            get=read,
            post=_SEND if name == "requests" else None,
            cache=FRESH,
            photos=name == "requests",
        )
        for ending in (".{format}", "")
        for name, read in _READS.items()
    ),
    _page(PATH, _DISCOVERY, cache=FRESH),
    _page(f"{PATH}/", _DISCOVERY, cache=FRESH),
    _page("/open311/discovery.{format}", _DISCOVERY, cache=FRESH),
    _page(f"{PATH}/{{other}}.{{format}}", _NOTHING),
]
