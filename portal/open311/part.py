"""The addresses of Open311. Without an ending they answer in XML, the standard's own format."""

from hub.meeting.base import Refused
from portal.kit.page import Page
from portal.kit.visit import Visit
from portal.open311 import reading, sending, services
from portal.open311.formats import answering
from portal.open311.services import PATH

FRESH = 5  # seconds


def _nothing(_: Visit) -> object:
    raise Refused("open311.no_resource")


_DISCOVERY = answering("discovery", services.discovery)
_SEND, _NOTHING = answering("service_requests", sending.send), answering("errors", _nothing)
_READS = {
    "discovery": _DISCOVERY,
    "services": answering("services", services.services),
    "services/{code}": answering("service_definition", services.definition),
    "requests": answering("service_requests", reading.requests),
    "requests/{code}": answering("service_requests", reading.request),
    "tokens/{code}": answering("service_requests", reading.token),
}

ROUTES = [
    *(
        Page(
            f"{PATH}/{name}{ending}",
            get=read,
            post=_SEND if name == "requests" else None,
            cache=FRESH,
            photos=name == "requests",
            for_apps=True,
        )
        for ending in (".{format}", "")
        for name, read in _READS.items()
    ),
    Page(PATH, _DISCOVERY, cache=FRESH, for_apps=True),
    Page("/open311/discovery.{format}", _DISCOVERY, cache=FRESH, for_apps=True),
    Page(f"{PATH}/{{other}}.{{format}}", _NOTHING, for_apps=True),
]
