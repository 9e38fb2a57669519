"""Rehearses a whole sitting the night before, with faults, and prints whether the hall is ready."""

import asyncio
import json
import os
import platform
import sys
import time
from argparse import Namespace
from collections.abc import Iterable
from pathlib import Path

import msgspec
import segno

from hub.catalogue import text
from hub.clock import localtime
from hub.settings import Settings, raise_descriptor_limit
from nghitruong.app.storage import AlreadyServed
from nghitruong.cli import (
    DEFAULT_DATA,
    CommandError,
    Subparsers,
    command_parser,
    load_settings,
    path,
    terminal_language,
)
from nghitruong.cli.address_check import check_address
from nghitruong.cli.serve_command import add_address, settings_of
from nghitruong.rehearsal import folder, notes
from nghitruong.rehearsal.figures import Figures, Verdict, figures
from nghitruong.rehearsal.prepare import Links, Prepared, prepare
from nghitruong.rehearsal.process import NotServing
from nghitruong.rehearsal.report import report
from nghitruong.rehearsal.run import FACTORS, Bounds, Rehearsal
from nghitruong.rehearsal.server import FIXED
from nghitruong.rehearsal.verification import prove

USUAL = 85  # delegates, where no real session says how many
LEAST, MOST = 6, 500
MOST_TABLETS = 500
FILE = "%Y%m%d-%H%M%S"


def add_parser(subparsers: Subparsers) -> None:
    parser = command_parser(subparsers, "rehearse", run, Path("rehearsal-data"))
    language = terminal_language()

    def say(key: str) -> str:
        return text(language, f"cli.rehearse_{key}", default=DEFAULT_DATA)

    add_address(parser)
    parser.add_argument("--delegates", type=int, metavar="N", help=say("delegates"))
    parser.add_argument("--tablets", type=int, metavar="N", default=0, help=say("tablets"))
    parser.add_argument("--minutes", type=float, metavar="M", default=10, help=say("minutes"))
    parser.add_argument("--report", type=path, metavar="FILE", help=say("report_file"))
    parser.add_argument("--real", type=path, metavar="DIR", default=DEFAULT_DATA, help=say("real"))


def run(arguments: Namespace) -> int:
    """Hold the rehearsal and write its report: 0 when the hall is ready, 1 when it is not."""
    real = folder.real_council(arguments.real, load_settings(arguments.real).database_url)
    bounds = bounds_of(arguments, real.delegates or USUAL)
    settings = prepare_settings(arguments)
    check_address(settings.host, settings.port)
    raise_descriptor_limit()
    keys = arguments.real / "keys"
    council = real.council or text(settings.language, "rehearsal.council")
    most = FACTORS[-1] * bounds.delegates
    prepared = prepare(settings, council, bounds.delegates, len(FACTORS), most, keys)
    name = f"rehearsal-{localtime(prepared.now):{FILE}}"
    notebook = notes.Notebook(settings.data_dir / f"{name}.jsonl", time.monotonic())
    try:
        notebook.write(began(prepared, council, bounds, settings))
        asyncio.run(run_rehearsal(prepared, bounds, notebook, settings.data_dir))
    except NotServing as failed:
        raise CommandError(
            "cli.not_listening", address=f"{settings.host}:{settings.port}"
        ) from failed
    finally:
        notebook.close()
    file = arguments.report or settings.data_dir / f"{name}.pdf"
    return report_result(figures(notebook.notes), file, settings, as_json=arguments.json)


def prepare_settings(arguments: Namespace) -> Settings:
    """Return the settings of the rehearsal's folder, emptied; Stopped when it is not for that."""
    try:
        folder.refuse_other_folder(arguments.data)
        settings = settings_of(arguments, **FIXED)
        if arguments.data.resolve() == arguments.real.resolve():
            raise folder.NotARehearsalFolder
        folder.clear(arguments.data)
    except folder.NotARehearsalFolder as other:
        raise CommandError("cli.no_rehearsal", data=arguments.data) from other
    except AlreadyServed as taken:
        raise CommandError("cli.already_served", data=arguments.data) from taken
    return settings


def bounds_of(arguments: Namespace, usual: int) -> Bounds:
    """Return how large and how long; Stopped when that is out of all reason."""
    delegates = usual if arguments.delegates is None else arguments.delegates
    if not (LEAST <= delegates <= MOST and 0 <= arguments.tablets <= MOST_TABLETS):
        raise CommandError("cli.rehearse_size", least=LEAST, most=MOST, tablets=MOST_TABLETS)
    if not arguments.minutes > 0:
        raise CommandError("cli.rehearse_time")
    return Bounds(delegates, arguments.tablets, arguments.minutes * 60)


async def run_rehearsal(
    prepared: Prepared, bounds: Bounds, notebook: notes.Notebook, data: Path
) -> None:
    """Hold the rehearsal, prove its record, and note both."""
    rehearsal = Rehearsal(prepared, bounds, notebook, print_progress)
    over = await rehearsal.run(lambda: print_links(prepared.links))
    at = notebook.since(time.monotonic())
    ended = notes.Ended(at=at, ending=over.ending, messages=over.messages, said=over.said)
    notebook.write(ended)
    print_progress("proving")
    write_all(notebook, await prove(data, notes.notes_of_kind(notes.Ballot, notebook.notes), at))


def write_all(notebook: notes.Notebook, result: Iterable[notes.Note]) -> None:
    for note in result:
        notebook.write(note)


def began(prepared: Prepared, council: str, bounds: Bounds, settings: Settings) -> notes.Began:
    return notes.Began(
        at=0,
        when=prepared.now,
        council=council,
        machine=machine(),
        address=prepared.origin,
        encrypted=settings.tls,
        delegates=bounds.delegates,
        tablets=bounds.tablets,
    )


def machine() -> str:
    """Return what this machine is, as far as it tells."""
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 1024**3
    facts = {"name": platform.node(), "system": f"{platform.system()} {platform.machine()}"}
    size = {"processors": os.cpu_count() or 1, "memory": round(memory)}
    return text(terminal_language(), "cli.rehearse_machine", **facts, **size)


def report_result(result: Figures, file: Path, settings: Settings, *, as_json: bool) -> int:
    """Write the report, say what it says, and return the status."""
    from nghitruong.rehearsal.as_pdf import (
        as_pdf,  # loaded where it is printed, not by every command
    )

    language = terminal_language()
    page = report(result, language)
    try:
        file.write_bytes(as_pdf(page))
    except OSError as wrong:
        raise CommandError("cli.no_file", file=file, reason=wrong) from wrong
    if as_json:
        answer = {"verdict": result.verdict, "capacity": result.capacity, "reasons": page.reasons}
        whole = answer | {"report": str(file), "data": str(settings.data_dir), "figures": result}
        print(json.dumps(msgspec.to_builtins(whole), ensure_ascii=False))
    else:
        lines = (page.verdict_said, *(f"- {reason}" for reason in page.reasons))
        content = text(language, "cli.rehearse_report", file=file)
        print("\n".join((*lines, content)))
    return 1 if result.verdict is Verdict.NOT_READY else 0


def print_progress(key: str, **values: object) -> None:
    """Say how far the rehearsal is: on stderr, so that a script's answer stays alone."""
    if key == "act":
        values["act"] = text(terminal_language(), f"cli.rehearse_act_{values['act']}")
    print(text(terminal_language(), f"cli.rehearse_{key}", **values), file=sys.stderr, flush=True)


def print_links(links: Links) -> None:
    """Print where tablets, a hall display and a desk come in; for tablets as a QR code too."""
    print_progress("links", desk=links.desk, display=links.display, tablets=links.tablets)
    if sys.stderr.isatty():
        segno.make(links.tablets, error="l").terminal(out=sys.stderr, compact=True, border=1)
