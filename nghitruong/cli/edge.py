"""Serves what full hubs show the public and the hall, with nothing of its own."""

import os

from hub import logs
from hub.auth.keys import VARIABLE
from hub.settings import Settings
from nghitruong.cli import CommandError
from nghitruong.cli.address_check import check_address
from nghitruong.cli.run_server import run_server
from nghitruong.edge.application import EdgeApplication
from nghitruong.edge.server import edge_server


def serve_edge(settings: Settings) -> int:
    """Serve until told to stop; an edge that was told a secret does not begin."""
    if not settings.redis_url:
        raise CommandError("cli.edge_needs_redis")
    if settings.database_url or VARIABLE in os.environ:
        raise CommandError("cli.edge_knows_too_much", variable=VARIABLE)
    if settings.tls and not settings.behind_proxy:
        raise CommandError("cli.edge_needs_proxy")
    check_address(settings.host, settings.port)
    with logs.configure_logging(settings.logs, settings.log_level):
        return run_server(edge_server(EdgeApplication(settings)))
