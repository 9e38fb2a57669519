"""The peers: how each is started and spoken to."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from bench.load import Served, listening
from bench.peers.installing import SERVERS, node, node_packages, python_of
from bench.rounds import Unable
from bench.tls import certificate_arguments
from tests.support.ports import free_port

OPENSLIDES = "openslides"  # a whole programme, not a way to send: compared by time, not by cost
ENGINE = "/socket.io/?EIO=4&transport=websocket"


class Peer(NamedTuple):
    """Something else to tell a thousand screens with."""

    server: str
    path: str = "/"
    form: str = "{}"  # how the first screen says it; `{}` is the event
    redis: bool = False


# Socket.IO wants to be asked in its own words: an event of the name `show`, to be acknowledged.
_SHOW = '420["show",{}]'
PEERS = {
    "websockets": Peer("websockets_broadcast.py"),
    "ws": Peer("ws.cjs"),
    "socket_io": Peer("socket_io.cjs", ENGINE, _SHOW),
    "python_socketio": Peer("python_socketio.py", ENGINE, _SHOW),
    "channels": Peer("django_channels.py", redis=True),
    OPENSLIDES: Peer(""),
}


@contextmanager
def served(peer: Peer, folder: Path, *, tls: bool) -> Iterator[Served]:
    """Give the peer's server, started on the servers' core."""
    port = free_port()
    with ExitStack() as stack:
        more = [str(stack.enter_context(_redis(folder)))] if peer.redis else []
        more += certificate_arguments(folder, tls=tls)
        command, environment = _command(peer)
        yield stack.enter_context(Served(port, *command, str(port), *more, env=environment))


def _command(peer: Peer) -> tuple[list[str], dict[str, str]]:
    server = str(SERVERS / peer.server)
    if peer.server.endswith(".cjs"):
        return [node(), server], {"NODE_PATH": str(node_packages())}
    return [str(python_of(peer.server.removesuffix(".py"))), server], {}


@contextmanager
def _redis(folder: Path) -> Iterator[int]:
    """Give the port of a Redis of its own, that keeps nothing."""
    program = shutil.which("redis-server")
    if program is None:
        raise Unable("redis-server is needed for the peer channels")
    port = free_port()
    quiet = ("--save", "", "--appendonly", "no", "--loglevel", "warning", "--dir", str(folder))
    command = (program, "--port", str(port), "--bind", "127.0.0.1", *quiet)
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    try:
        listening(port, process)
        yield port
    finally:
        process.kill()
        process.wait()
