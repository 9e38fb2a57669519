"""Runs the server of a hub, an edge or the portal."""

import signal
from socket import socket
from typing import TYPE_CHECKING

from nghitruong.cli import CommandError

if TYPE_CHECKING:
    from nghitruong.app.server import Server


def run_server(result: Server, sockets: list[socket] | None = None) -> int:
    """Run a server until it is told to stop; 1 when what it serves has failed."""
    for stop in (signal.SIGTERM, signal.SIGINT):
        # The server stops on these, then raises them again; by then everything is in order.
        signal.signal(stop, lambda *_: None)
    try:
        result.run(sockets or None)
    except SystemExit as taken:  # that is how the server says that it can't listen there
        address = f"{result.config.host}:{result.config.port}"
        raise CommandError("cli.not_listening", address=address) from taken
    return 1 if result.failed else 0
