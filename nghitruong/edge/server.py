"""Serving an edge over HTTP and WebSockets, the same way a full hub is served."""

import logging

import uvicorn

from hub.app.address_monitor import AddressMonitor
from hub.settings import raise_descriptor_limit
from nghitruong.app.server import OPTIONS, Server, do_nothing, listen_options
from nghitruong.edge.application import EdgeApplication
from nghitruong.edge.asgi import create_asgi_app

log = logging.getLogger(__name__)


def edge_server(edge: EdgeApplication) -> Server:
    """Return a server for the edge; certificates are the affair of the proxy before it."""
    raise_descriptor_limit()
    server: Server | None = None
    app = create_asgi_app(edge, lambda: server.fail() if server else None)
    way = listen_options(edge.settings, edge.metrics.refused)

    def ready() -> None:
        log.info("the edge is open", extra={"hub": edge.settings.hub})

    reachable = AddressMonitor(edge.settings)
    server = Server(
        uvicorn.Config(app, **way, **OPTIONS),
        reachable,
        ready,
        do_nothing,
        edge.settings.transports,
    )
    return server
