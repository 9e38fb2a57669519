"""The files from which the package's installer and menu launcher learn the hub's address."""

import asyncio
import logging
import os
from collections.abc import Callable
from pathlib import Path

from sqlalchemy.exc import SQLAlchemyError

from hub import atomic
from hub.auth import links
from hub.catalogue import terminal_language, text
from hub.errors import UserError
from nghitruong.app.application import Application

REFRESH_SECONDS = 2.0
log = logging.getLogger(__name__)


async def publish_address(app: Application, folder: Path, first: Callable[[], str | None]) -> None:
    """Keep the files current while the hub runs. `first` returns the token printed at the start."""
    token = first()
    while True:
        try:
            token = await asyncio.to_thread(valid_token, app, token)
            await asyncio.to_thread(write_files, folder, app.settings.public_origins[0], token)
        except (SQLAlchemyError, OSError) as failure:
            log.warning("the launcher's files were not written: %s", type(failure).__name__)
        await asyncio.sleep(REFRESH_SECONDS)


def valid_token(app: Application, token: str | None) -> str | None:
    """Return the set-up token, a new one if it expired unused, or None once the hub is set up."""
    if token is None:
        return None
    try:
        links.look_up(app.doors, token, app.clock.now())
    except UserError:
        name = text(terminal_language(), "cli.administrator")
        return links.first_administrator(app.doors, name, app.clock.now())
    return token


def write_files(folder: Path, origin: str, token: str | None) -> None:
    """Write the link for the service's user alone, then the address, which readers wait for."""
    if token:
        _write(folder / "set-up-link", f"{origin}/set-up/{token}\n", 0o600)
    else:
        (folder / "set-up-link").unlink(missing_ok=True)
    _write(folder / "address", f"{origin}\n", 0o644)


def _write(file: Path, content: str, mode: int) -> None:
    if file.exists() and file.read_text("utf-8") == content:
        return
    with atomic.writing(file, mode=mode, sync=False, temporary=file.with_suffix(".new")) as stream:
        stream.write(content.encode())
        os.fchmod(stream.fileno(), mode)  # the service's umask would shut the launcher out
