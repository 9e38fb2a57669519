"""The hub that is rehearsed: the real application, in a process that may be killed."""

import os
import signal
import sys
import threading
from pathlib import Path

import msgspec
from msgspec import Struct

from hub import logs
from hub.auth.certificates import CertificateFiles
from hub.settings import load
from nghitruong.app.application import Application
from nghitruong.app.server import create_server

READY = "ready"
# What every rehearsal fixes: a record of its own, whatever database the real hubs share, and the
# way straight to this machine, whatever proxy stands before them.
# Nor may it clean up the council's files or fetch its documents, if the environment names them.
_STORES = ("database_url", "redis_url", "files_at", "recordings_at", "broadcast_at", "models_at")
_BUCKET = ("s3_endpoint", "s3_bucket", "s3_access_key", "s3_secret_key")
APART = dict.fromkeys((*_STORES, *_BUCKET, "exchange_url", "exchange_folder"), "")
FIXED: dict[str, object] = {
    "origins": (),
    "behind_proxy": False,
    "totp_required": False,
    "security_level": "none",
    **APART,
}


class Orders(Struct, frozen=True, kw_only=True):
    """What to serve, where, and by whose certificate: none, by one of the folder's own."""

    data: str
    host: str
    port: int
    language: str
    authority: tuple[str, str] | None


def main() -> None:
    """Read the orders from the standard input; its end is ours, so nothing is left serving."""
    orders = msgspec.json.decode(sys.stdin.readline(), type=Orders)
    threading.Thread(target=_end_with_input, daemon=True).start()
    typed: dict[str, object] = {"host": orders.host, "port": orders.port}
    fixed = FIXED | typed | {"language": orders.language}
    chosen = load(Path(orders.data), None, **fixed)
    app = Application(chosen)
    app.load()
    authority = CertificateFiles(*map(Path, orders.authority)) if orders.authority else None
    result = create_server(app, _await_ready, authority=authority)
    for stop in (signal.SIGTERM, signal.SIGINT):
        signal.signal(stop, lambda *_: None)  # the server stops on these, then raises them again
    try:
        with logs.configure_logging(chosen.logs, chosen.log_level):
            result.run()
    finally:
        app.close()


def _await_ready() -> None:
    print(READY, flush=True)


def _end_with_input() -> None:
    sys.stdin.read()
    os.kill(os.getpid(), signal.SIGTERM)


if __name__ == "__main__":
    main()
