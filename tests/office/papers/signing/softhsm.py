"""`nghitruong token` in its own process, with SoftHSM for a token and a pipe for its window."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx

from tests.support.machine import require
from tests.support.pace import PATIENCE

PIN = "246810"
LIBRARY = "/usr/lib/softhsm/libsofthsm2.so"
_PUT_CERTIFICATE = """
import sys, pkcs11
from pkcs11.util.x509 import decode_x509_certificate as decode
with pkcs11.lib(sys.argv[1]).get_token(token_label="usb").open(True, sys.argv[2]) as session:
    own = {pkcs11.Attribute.ID: b"\\x01", pkcs11.Attribute.TOKEN: True}
    session.create_object(decode(bytes.fromhex(sys.argv[3])) | own)
"""


class Token:
    def __init__(self, process: subprocess.Popen, origin: str) -> None:
        self.process, self.origin = process, origin
        self.port = int(re.search(r"port (\d+)", process.stdout.readline())[1])

    def type(self, pin: str) -> None:
        """Type ahead what the window will ask for."""
        print(pin, file=self.process.stdin, flush=True)

    def ask(self, path: str, headers: dict | None = None, **wish: object) -> httpx.Response:
        url, headers = (
            f"http://127.0.0.1:{self.port}/{path}",
            {"origin": self.origin} | (headers or {}),
        )
        return httpx.post(
            url, json=wish, headers=headers, timeout=PATIENCE, verify=False, trust_env=False
        )


def _make_token(folder: Path, authority, name: str) -> dict[str, str]:
    """Return the environment in which SoftHSM has a token with this key and certificate."""
    require("softhsm2-util")
    (folder / "tokens").mkdir()
    (folder / "softhsm.conf").write_text(f"directories.tokendir = {folder / 'tokens'}\n")
    env = os.environ | {"SOFTHSM2_CONF": str(folder / "softhsm.conf")}
    tool, key = ["softhsm2-util", "--pin", PIN], authority.roots.parent / name
    for command in (
        [*tool, "--init-token", "--free", "--label", "usb", "--so-pin", PIN],
        [*tool, "--import", key, "--token", "usb", "--label", "k", "--id", "01"],
        [sys.executable, "-c", _PUT_CERTIFICATE, LIBRARY, PIN, authority.certificate(name).hex()],
    ):
        subprocess.run(command, env=env, check=True, capture_output=True, timeout=PATIENCE)
    return env


@contextmanager
def plugged_in(folder: Path, authority, name: str, origin: str) -> Iterator[Token]:
    env = _make_token(folder, authority, name) | {"NGHITRUONG_LANGUAGE": "en"}
    agent = [sys.executable, "-m", "nghitruong", "token", "--library", LIBRARY, "--port", "0"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
    # Without a terminal of its own, it reads the PIN from the pipe.
    command = [*agent, "--hub", f"{origin}/office"]
    with subprocess.Popen(command, env=env, text=True, start_new_session=True, **pipes) as process:
        try:
            yield Token(process, origin)
        finally:
            process.terminate()
