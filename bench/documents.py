"""The paperless session: a hall opens a document, a scan comes in, an archive is searched.

The fan-out is measured as in `bench.office`, with and without the readers in turn.
"""

import io
import re
import time
from contextlib import ExitStack, suppress
from itertools import cycle, islice
from pathlib import Path

from sqlalchemy import Engine, func, select

from bench.ballots import council, delegates, opening
from bench.documents_made import scan_pdf, text_pdf
from bench.documents_readers import Readers
from bench.documents_search import searching
from bench.office import ROUNDS, VOTERS, WARM, fanout_figures, times_of, voting
from bench.product import started
from bench.rounds import Round, Unable, check, middle
from db.engine import write
from hub.auth.audit import ActingUser
from hub.clock import machine_time
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from office.sessions.documents.operations import Facts, add_document, issue
from office.sessions.documents.pipeline import start_rendition
from office.sessions.documents.tables import pages, renditions
from tests.hub.served import Hub, a_hub
from tests.support.servers import children

READERS, A_SECOND, PAGES, ARCHIVE, QUICK_SHARE = 300, 5.0, 100, 10_000, 10
LOOK_SECONDS, RENDER_SECONDS = 0.1, 1800.0
BARS = {"first_page_p95_ms": 300, "fanout_x": 1.2, "scan_first_page_s": 5}
BARS |= {"search_p95_ms": 100, "worker_mb": 400}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the figures; a quick run has a tenth of the readers, pages and documents."""
    share = QUICK_SHARE if quick else 1
    with ExitStack() as stack:
        hub = stack.enter_context(a_hub(folder / "data"))
        hub.prepare(council(VOTERS), *opening(VOTERS))
        process, office = started(hub), open_office(hub.data)
        stack.callback(office.dispose)
        typed, _ = hand_in(hub, office, text_pdf(PAGES // share), process)
        readers = Readers(hub, list(islice(cycle(delegates(VOTERS)), READERS // share)), typed)
        alone, loaded = _beside_a_vote(hub, folder, readers, READERS // share)
        figures = fanout_figures(alone, loaded) | times_of("first_page", readers.first_page_ms)
        figures |= _scanning(hub, office, readers, process, PAGES // share)
        figures |= searching(hub, office, ARCHIVE // share)
    figures |= {"bars": BARS, "readers": len(readers.first_page_ms)}
    check(alone, middle(loaded).busy, figures)
    return figures


def _beside_a_vote(
    hub: Hub, folder: Path, readers: Readers, count: int
) -> tuple[list[Round], list[Round]]:
    alone, loaded = list[Round](), list[Round]()
    with ExitStack() as stack:
        ballot = voting(hub, folder, stack)
        while len(readers.first_page_ms) < count:
            alone += [ballot() for _ in range(WARM + ROUNDS)][WARM:]
            with readers.coming(A_SECOND):
                loaded += [ballot() for _ in range(WARM + ROUNDS)][WARM:]
    return alone, loaded


def _scanning(
    hub: Hub, office: Engine, readers: Readers, process: int, count: int
) -> dict[str, object]:
    scan, before = scan_pdf(count), megabytes(process, "VmRSS")
    version, watched = hand_in(hub, office, scan, process)
    readers.read_through(version, count)
    memory = {"hub_mb_before_scan": before, "hub_mb_after_scan": megabytes(process, "VmRSS")}
    return {"scan_mb": round(len(scan) / 1e6, 1), **watched, **memory}


def hand_in(hub: Hub, office: Engine, pdf: bytes, process: int) -> tuple[int, dict[str, float]]:
    """Have the hub's worker make pages of a file that has arrived; issue it, return its version."""
    digest = save_file(office, hub.doors.settings, io.BytesIO(pdf), machine_time())
    with write(office) as connection:
        rendition = start_rendition(connection, digest, "bao-cao.pdf", None)
    watched = _watch(office, rendition, process)
    with change(office, ActingUser("C1", ""), machine_time()) as tx:
        _, version = add_document(tx, Facts(session=1, title="Báo cáo"), rendition)
        issue(tx, version)
    return version, watched


def _watch(office: Engine, rendition: int, hub: int) -> dict[str, float]:
    result = select(func.count()).where(pages.c.rendition == rendition).scalar_subquery()
    began, first, peak = time.monotonic(), 0.0, 0.0
    while (seconds := time.monotonic() - began) < RENDER_SECONDS:
        with office.connect() as connection:
            now = select(renditions.c.state, result).filter_by(id=rendition)
            state, count = connection.execute(now).one()
        first = first or (seconds if count else 0.0)
        peak = max([peak, *(megabytes(child, "VmHWM") for child in descendants(hub))])
        if state == "ready":
            took = {"scan_first_page_s": round(first, 1), "scan_all_pages_s": round(seconds, 1)}
            return {**took, "worker_mb": peak}
        if state != "working":
            break
        time.sleep(LOOK_SECONDS)
    raise Unable("a document did not become ready")


def descendants(process: int) -> list[int]:
    """Return all that a process has started, and they in turn."""
    return [value for child in children(process) for value in (child, *descendants(child))]


def megabytes(process: int, name: str) -> float:
    with suppress(OSError):  # it has ended
        if match := re.search(rf"{name}:\s*(\d+)", Path(f"/proc/{process}/status").read_text()):
            return round(int(match[1]) / 1024, 1)
    return 0.0
