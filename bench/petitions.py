"""How long each page of petitions and letters takes with 5,000 petitions and 20,000 letters.

They are added to the demonstration's. A clerk, the head of a committee and a department's official
each start at their first page.
"""

import re
from pathlib import Path

from bench.pages import filled, timed
from bench.petitions_made import add_letters, add_petitions
from hub.clock import localtime
from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from tests.hub.served import a_hub

PETITIONS, LETTERS, ROUNDS, QUICK_ROUNDS = 5_000, 20_000, 5, 1
FOLLOWED = re.compile(r"/office/(petition|answers|letter|voter-meeting|reception|ledger|deadlines)")
SEARCHES = (
    "/office/counts",
    "/office/search?q=kè+sông",
    "/office/petitions?q=trạm+y+tế",
    "/office/letters?q=Phú+Lộc",
    "/office/letters?q=0912345678",
    "/office/letters?page=300",
    "/office/ledger?q=đường",
)
STARTS = {"VP01": ("/office", *SEARCHES), "HG017": ("/office",), "syt.lam": ("/office",)}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the time of each page, the slowest first. A quick run has a tenth of the rows."""
    share, rounds = (10, QUICK_ROUNDS) if quick else (1, ROUNDS)
    counts = {"petitions": PETITIONS // share, "letters": LETTERS // share}
    with a_hub(folder / "data", NGHITRUONG_LANGUAGE="vi") as hub:
        return counts | timed(filled(hub, fill, *counts.values()), STARTS, FOLLOWED, rounds)


def fill(settings: Settings, petitions: int, letters: int) -> None:
    site = open_demonstration(settings).site
    now, today = site.now(), localtime(site.now()).date()
    try:
        add_petitions(site.office, petitions, today, now)
        add_letters(site.office, settings, letters, today, now)
    finally:
        site.office.dispose()
