"""Converts an office file with LibreOffice, which starts anew in a jail for each."""

import ctypes
import os
from pathlib import Path
from typing import IO, NamedTuple

from office.kit.processes import start_child
from office.sessions.documents.pipeline.children import job_time_limit
from office.sessions.documents.pipeline.sandbox import sandbox_command

SECONDS = 300
PROFILE = Path(__file__).with_name("profile")  # with the macros that do the work
_REPORT_BYTES = 1024
_MFD_CLOEXEC = 1
# LibreOffice's own messages are dropped, because they may quote the file.
_SCRIPT = """cat >"in.$1" && mkdir removed && cp -r --no-preserve=mode /profile profile &&
soffice --headless --norestore --nolockcheck -env:UserInstallation=file:///tmp/profile \
    "macro:///Standard.Convert.Main($1,$2,$3)" >/dev/null 2>&1 && cat out && ls removed >&2"""


class Result(NamedTuple):
    succeeded: bool
    removed: list[str]  # kinds of content, such as "comments"


def convert(
    source: IO[bytes],
    suffix: str,
    result: IO[bytes],
    to: str,
    password: str = "",
    may_hide_text: bool = True,
) -> Result:
    """Convert `source` into `result`.

    `to` is "pdf", "flat" for flat OpenDocument, or "decrypted" for the content of an encrypted Open
    XML file.
    """
    source.seek(0)
    result.seek(0)
    result.truncate()
    with (
        _memory_file("password") as secret,  # any user sees a command line
        _memory_file("report") as report,
    ):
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
        command = sandbox_command(
            "sh", "-c", _SCRIPT, "sh", suffix, to, str(may_hide_text), given=given
        )
        env = {"PATH": os.environ.get("PATH", os.defpath)}  # readable from inside the jail
        with (
            start_child(
                command, env, stdin=source, stdout=result, stderr=report, pass_fds=[secret.fileno()]
            ) as child,
            job_time_limit(child, SECONDS),
        ):
            code = child.process.wait()
        report.seek(0)
        return Result(code == 0, report.read(_REPORT_BYTES).decode(errors="replace").split())


def _memory_file(name: str) -> IO[bytes]:
    # Python builds for old systems, such as conda-forge's, have no os.memfd_create.
    descriptor = ctypes.CDLL(None, use_errno=True).memfd_create(name.encode(), _MFD_CLOEXEC)
    if descriptor < 0:
        code = ctypes.get_errno()
        raise OSError(code, os.strerror(code))
    return open(descriptor, "r+b", 0)
