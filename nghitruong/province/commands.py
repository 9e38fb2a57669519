"""Run the `nghitruong` command on one council's folder, with the settings that keep it apart."""

import asyncio
import os
from contextlib import suppress
from pathlib import Path
from subprocess import DEVNULL, PIPE
from tempfile import TemporaryFile
from typing import IO, TYPE_CHECKING

from hub.app.media_process import stop_process
from hub.settings import PREFIX
from hub.settings_env import KEY_VARIABLE, UNPREFIXED
from nghitruong.province.settings import ProvinceSettings

if TYPE_CHECKING:
    from nghitruong.province.records import Record

STOP_SECONDS = 15.0
COMMAND_SECONDS = 4 * 3600.0
LOG_BYTES = 10 << 20
SET_UP_LINK_HOURS = 14 * 24
NOT_INHERITED = (KEY_VARIABLE, *UNPREFIXED, "RUNTIME_DIRECTORY")
# Empty means the council's own folder, whatever a `settings.toml` from its own PC says.
OWN_PLACES = (
    *("database_url", "redis_url", "files_at", "recordings_at", "broadcast_at", "models_at"),
    *("media_at", "signing_roots_at", "speech_model"),
)


class CommandFailed(Exception):
    """The council's log says why."""


def environment(settings: ProvinceSettings, record: Record) -> dict[str, str]:
    """The server's own variables, such as those for mail, apply to every council."""
    values: dict[str, object] = dict.fromkeys(OWN_PLACES, "") | {
        "hub_name": record.name,
        "origins": settings.origin(record.hub_host),
        "behind_proxy": "true",
        "trusted_proxies": "*",  # only nginx reaches the socket, and it has no address there
        "portal": "apart",
        "portal_origin": settings.origin(record.name),
        "media": "serve" if settings.media_port else "off",
        "media_port": settings.media_port and settings.media_port + record.number,
        "media_processes": 1,
        "set_up_link_hours": SET_UP_LINK_HOURS,
        "province_socket": settings.workers_socket,
        "sleep_seconds": settings.sleep_seconds,
        "quota_mb": record.quota_mb,
    }
    if settings.security_level != "none":
        values["security_level"] = settings.security_level
    if settings.exchange:
        values |= {
            "exchange_organ_id": record.organ_id,
            "exchange_folder": settings.exchange_dir,
            "exchange_url": "",
            "exchange_poll_seconds": 5,
        }
    inherited = {name: value for name, value in os.environ.items() if name not in NOT_INHERITED}
    return inherited | {PREFIX + name.upper(): str(value) for name, value in values.items()}


def data_dir(settings: ProvinceSettings, record: Record) -> Path:
    return settings.councils_dir / record.name / "data"


def log_file(settings: ProvinceSettings, record: Record) -> Path:
    return settings.councils_dir / record.name / "log"


def open_log(settings: ProvinceSettings, record: Record) -> IO[bytes]:
    file = log_file(settings, record)
    with suppress(FileNotFoundError):
        if file.stat().st_size > LOG_BYTES:
            file.replace(file.with_suffix(".old"))
    return file.open("ab")


def command_line(record: Record, data: Path, *arguments: object) -> list[str]:
    python = f"{record.release}/bin/python"
    return [python, "-P", "-m", "nghitruong", *map(str, arguments), "--data", str(data)]


async def run_command(
    settings: ProvinceSettings,
    record: Record,
    *arguments: object,
    data: Path | None = None,
    secret: str = "",
) -> bytes:
    """Return a command's output. It yields the processor to the hubs, and reads `secret`."""
    command = command_line(record, data or data_dir(settings, record), *arguments)
    if arguments != ("council", "work"):  # a worker lowers its priority itself
        command.insert(0, "nice")
    with open_log(settings, record) as log, TemporaryFile() as output:
        process = await asyncio.create_subprocess_exec(
            *command,
            env=environment(settings, record),
            stdin=PIPE if secret else DEVNULL,
            stdout=output,
            stderr=log,
        )
        try:
            if process.stdin:
                process.stdin.write(f"{secret}\n".encode())
                process.stdin.close()
            with suppress(TimeoutError):
                await asyncio.wait_for(process.wait(), COMMAND_SECONDS)
        finally:
            await stop_process(process, STOP_SECONDS)
        output.seek(0)
        if process.returncode:
            log.write(output.read())
            raise CommandFailed(f"{arguments[0]} ended with status {process.returncode}")
        return output.read()
