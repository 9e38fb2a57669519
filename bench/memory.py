"""The memory of an installation that has been used and is idle again, over all its processes.

`nghitruong serve` runs with its default processes on the demonstration's data. A clerk follows the
office's links, and a citizen the portal's. Only commands and pages are used, so that any version
can be measured.
"""

import json
import os
import re
import select
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from itertools import islice
from pathlib import Path
from statistics import mean

import httpx

from bench.pages import reached
from bench.rounds import Unable
from tests.support.ports import free_port
from tests.support.servers import children

WAIT_SECONDS = 180
OFFICE_PAGES, PORTAL_PAGES = 150, 10
NEW_SECONDS, REST_SECONDS = 5, 320  # the portal unloads after 300
SAMPLES, QUICK_SAMPLES = 330, 20  # one a second; the worker wakes once in a full run
OFFICE = re.compile(r"/office")
PORTAL = re.compile(r"/(?!/|static)")


def measure(folder: Path, *, quick: bool, python: str = sys.executable) -> dict[str, object]:
    port, portal = free_port(), free_port()
    with _running(python, ["serve"], folder / "new", port, portal) as (process, _):
        time.sleep(NEW_SECONDS)
        new = megabytes(process, "Rss")
    with _running(python, ["demo", "--json"], folder / "data", port, portal) as (_, line):
        link = next(one["sign_in"] for one in json.loads(line)["people"] if one["role"] == "clerk")
    with _running(python, ["serve"], folder / "data", port, portal) as (process, _):
        print("Using the office and the portal", file=sys.stderr)
        _use(link, port, portal)
        in_use = megabytes(process, "Rss")
        print("Leaving the installation idle", file=sys.stderr)
        time.sleep(REST_SECONDS)
        resident, proportional = [], []
        for _ in range(QUICK_SAMPLES if quick else SAMPLES):
            time.sleep(1)
            resident.append(megabytes(process, "Rss"))
            proportional.append(megabytes(process, "Pss"))
    return {
        "idle_mb": round(mean(sum(sample.values()) for sample in resident)),
        "idle_pss_mb": round(mean(sum(sample.values()) for sample in proportional)),
        "in_use_mb": sum(in_use.values()),
        "new_mb": sum(new.values()),
        "processes_mb": {"new": new, "in_use": in_use, "idle": resident[-1]},
    }


@contextmanager
def _running(
    python: str, command: list[str], data: Path, port: int, portal: int
) -> Iterator[tuple[int, bytes]]:
    """Give the process and its first line of output, which it prints once it serves."""
    settings = {"TLS": "false", "TOTP_REQUIRED": "false", "PORTAL": "serve", "PORTAL_PORT": portal}
    settings["MEDIA_PORT"] = free_port()
    options = ["--data", str(data), "--host", "127.0.0.1", "--port", str(port)]
    with subprocess.Popen(
        [Path(python).with_name("nghitruong"), *command, *options],
        cwd=data.parent,  # so that each interpreter finds its own version
        env=os.environ | {f"NGHITRUONG_{name}": str(value) for name, value in settings.items()},
        stdout=subprocess.PIPE,
    ) as process:
        try:
            assert process.stdout is not None
            ready, _, _ = select.select([process.stdout], [], [], WAIT_SECONDS)
            if not ready or not (line := process.stdout.readline()):
                raise Unable(f"nghitruong {command[0]} did not start")
            yield process.pid, line
        finally:
            process.terminate()
            process.wait(WAIT_SECONDS)


def _use(link: str, port: int, portal: int) -> None:
    with httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=WAIT_SECONDS) as clerk:
        page = clerk.get(httpx.URL(link).path)
        fields = re.findall(r'type="hidden"\s+name="(\w+)"\s+value="([^"]*)"', page.text)
        clerk.post("/in", data=dict(fields))
        _follow_links(clerk, "/office", OFFICE, OFFICE_PAGES)
    with httpx.Client(base_url=f"http://127.0.0.1:{portal}", timeout=WAIT_SECONDS) as citizen:
        _follow_links(citizen, "/", PORTAL, PORTAL_PAGES)


def _follow_links(client: httpx.Client, start: str, followed: re.Pattern[str], count: int) -> None:
    if len(list(islice(reached(client, [start], followed), count))) < count:
        raise Unable(f"fewer than {count} pages were reached from {start}")


def megabytes(process: int, field: str) -> dict[str, int]:
    """Return the memory of a process and of each descendant."""
    folder = Path(f"/proc/{process}")
    found = {}
    with suppress(OSError):  # it may end meanwhile
        command = " ".join((folder / "cmdline").read_text().split("\0")[2:4]).partition(" -")[0]
        if match := re.search(rf"^{field}: +(\d+)", (folder / "smaps_rollup").read_text(), re.M):
            found[f"{command} ({process})"] = int(match[1]) // 1024
        for child in children(process):
            found |= megabytes(child, field)
    return found
