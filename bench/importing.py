"""What 45,000 bordered empty rows cost the clerk, and what reading them costs the hall.

The same six delegates are handed in with and without those rows, in turn. Meanwhile a hall
display's socket keeps pinging the hub, and then as long again while nothing is read.
"""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median

from openpyxl import Workbook
from openpyxl.styles import Border, Side
from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin

from bench.product import doors
from bench.rounds import Invalid, Unable
from hub.auth.service import Door
from hub.conversation import MAX_FRAMES_PER_SECOND
from office.kit.tabular.formats import open_file
from tests.hub.meeting.sentences import CLERK
from tests.hub.served import a_hub
from tests.office.kit.tabular.formats.made import changed
from tests.office.secretariat import Visitor
from tests.office.sessions.session.reading.office_files import workbook

ROUNDS, QUICK_ROUNDS = 15, 5
EMPTY_ROWS, FIRST_EMPTY, COLUMNS = 45_000, 20, "ABCDEFGHIJK"
NAMES = [f"Trần Văn {name}" for name in ("An", "Bình", "Cường", "Dũng", "Hải", "Khoa")]
IMPORT = "/office/import"
PAUSE_SECONDS = 1.2 / MAX_FRAMES_PER_SECOND  # the hub closes a socket that pings more often
PATIENCE_SECONDS = 30
# An idle hub that answers later than this shares its machine with other work.
CALM_MS = 20


def measure(folder: Path, *, quick: bool, rounds: int = 0) -> dict[str, object]:
    """Return the medians of all rounds for either file, and the longest wait of all."""
    files, rounds = _files(), rounds or (QUICK_ROUNDS if quick else ROUNDS)
    with a_hub(folder / "data") as hub:
        hub.prepare()
        hub.start()
        ((path, cookie),) = doors(hub, "hall", ["W1"])
        clerk = Visitor(hub.url)
        clerk.browser.cookies.update(hub.cookies(CLERK, Door.DESK))
        url, headers = f"ws://127.0.0.1:{hub.port}{path}", {"Cookie": cookie}
        hall = connect(url, origin=Origin(hub.url), additional_headers=headers, max_queue=None)
        with clerk.browser, hall as socket:
            first = _round(clerk, socket, files["six"])
            taken = [
                {name: _round(clerk, socket, data) for name, data in files.items()}
                for _ in range(rounds)
            ]
    return _figures(first, taken)


def _files() -> dict[str, bytes]:
    styles = []

    def border(book: Workbook) -> None:
        cell, thin = book.worksheets[1].cell(FIRST_EMPTY - 1, 1), Side("thin")
        cell.border = Border(thin, thin, thin, thin)
        styles.append(cell.style_id)

    delegates = list(enumerate(NAMES, 1))
    six = workbook(delegates=delegates, delegate_headings=("STT", "Họ và tên"), change=border)
    cells = "".join(f'<c r="{column}#" s="{styles[0]}"/>' for column in COLUMNS)
    numbers = map(str, range(FIRST_EMPTY, FIRST_EMPTY + EMPTY_ROWS))
    rows = "".join(f'<row r="#">{cells}</row>'.replace("#", number) for number in numbers)
    end = "</sheetData>"
    return {"six": six, "bordered": changed(six, "xl/worksheets/sheet2.xml", end, rows + end)}


def _round(clerk: Visitor, socket: ClientConnection, data: bytes) -> dict[str, float]:
    began = time.thread_time()
    open_file(data)
    opening = time.thread_time() - began
    clerk.open(IMPORT)
    upload, wait = _pinging(
        socket, lambda: clerk.follow(clerk.hand_in(IMPORT, "ky-hop.xlsx", data))
    )
    if NAMES[-1] not in clerk.page:
        raise Unable("the preview does not show the delegates")
    _, idle = _pinging(socket, lambda: time.sleep(upload))
    seconds = {"open_ms": opening, "upload_ms": upload, "wait_ms": wait, "idle_wait_ms": idle}
    return {name: round(1000 * value, 1) for name, value in seconds.items()}


def _pinging(socket: ClientConnection, work: Callable[[], object]) -> tuple[float, float]:
    """Return how long some work takes, and the longest wait for a pong meanwhile."""
    with ThreadPoolExecutor() as beside:
        began, longest, working = time.perf_counter(), 0.0, beside.submit(work)
        while not working.done():
            sent = time.perf_counter()
            if not socket.ping().wait(PATIENCE_SECONDS):
                raise Unable("the hub does not answer")
            longest = max(longest, time.perf_counter() - sent)
            time.sleep(PAUSE_SECONDS)
        working.result()
        return time.perf_counter() - began, longest


def _figures(
    first: dict[str, float], rounds: list[dict[str, dict[str, float]]]
) -> dict[str, object]:
    medians = {
        file: {name: median(entry[file][name] for entry in rounds) for name in first}
        for file in rounds[0]
    }
    figures: dict[str, object] = {
        **medians,
        "bordered_x_six": round(medians["bordered"]["upload_ms"] / medians["six"]["upload_ms"], 2),
        "longest_wait_ms": max(file["wait_ms"] for entry in rounds for file in entry.values()),
        "first_upload": first,
        "rounds": len(rounds),
    }
    if medians["six"]["idle_wait_ms"] > CALM_MS:
        raise Invalid("the idle hub was slow to answer", figures)
    return figures
