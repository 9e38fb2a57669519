"""Converts an office file with LibreOffice, which starts anew in a jail for each."""

from __future__ import annotations

import os
from pathlib import Path
from subprocess import DEVNULL, Popen
from typing import IO

from office.documents.pipeline.children import limited
from office.documents.pipeline.jail import jailed

SECONDS = 300
PROFILE = Path(__file__).with_name("profile")  # with the macro that does the work
_SCRIPT = """cat >"in.$1" && cp -r --no-preserve=mode /profile profile &&
soffice --headless --norestore --nolockcheck -env:UserInstallation=file:///tmp/profile \
    "macro:///Standard.Convert.Main($1,$2)" >&2 && cat out"""


def convert(source: IO[bytes], suffix: str, made: IO[bytes], to: str, password: str = "") -> bool:
    """Write a file as "pdf", or as "flat" OpenDocument; False if LibreOffice could not."""
    source.seek(0)
    made.seek(0)
    made.truncate()
    with open(os.memfd_create("password"), "r+b", 0) as secret:  # any user sees a command line
        secret.write(f"{password}\n".encode())
        secret.seek(0)
        given = (
            "--ro-bind",
            str(PROFILE),
            "/profile",
            "--file",
            str(secret.fileno()),
            "/tmp/password",
        )
        command = jailed("sh", "-c", _SCRIPT, "sh", suffix, to, given=given)
        return _run(command, source, made, secret.fileno()) == 0


def _run(command: list[str], source: IO[bytes], made: IO[bytes], secret: int) -> int:
    with (
        Popen(
            command,
            stdin=source,
            stdout=made,
            stderr=DEVNULL,  # it may quote the file
            pass_fds=[secret],
            env={
                "PATH": os.environ.get("PATH", os.defpath)
            },  # the jail's first process keeps its own
            start_new_session=True,
        ) as process,
        limited(process, SECONDS),
    ):
        return process.wait()
