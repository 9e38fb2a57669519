"""What `test_process.py` shares with other tests."""

import socket
from pathlib import Path

from tests.hub.forked import ForkedHub
from tests.hub.served import a_hub
from tests.support.pace import PATIENCE
from tests.support.servers import children, wait_until

LONG_ALONE = {"NGHITRUONG_PORTAL_ALONE_SECONDS": "600"}


def portals_of(hub) -> list[int]:
    found = children(hub.process.pid)
    return [it for it in found if b"\0portal\0" in Path(f"/proc/{it}/cmdline").read_bytes()]


def portal_of(hub) -> int:
    wait_until(lambda: bool(portals_of(hub)), PATIENCE)
    return portals_of(hub)[0]


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) != 0


def served(tmp_path: Path, port: int, how: str = "serve", **more: str):
    chosen = {"NGHITRUONG_PORTAL": how, "NGHITRUONG_PORTAL_PORT": str(port)}
    return a_hub(tmp_path / "data", ForkedHub, **chosen, **more)
