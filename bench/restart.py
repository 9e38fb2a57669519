"""A hub that starts on a journal of a hundred thousand events, all asked by real commands."""

import time
from pathlib import Path

from bench.ballots import VOTERS, council, delegates, opening
from bench.long_sitting import acts
from bench.rounds import Unable, in_turn, middle
from bench.starting import bare_start, start_figures, starting
from hub.app.snapshots import FOLDER
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import DOORS, Hub, a_hub

EVENTS = 100_000
ROUNDS, QUICK_ROUNDS = 9, 5
SNAPSHOT_SECONDS = 60
BARS = {"restart_s": 2.0, "restart_x_cold": 1.3}


def measure(
    folder: Path, *, quick: bool, events: int = EVENTS, voters: int = VOTERS
) -> dict[str, object]:
    """Return how long the first screen waits for everything that has happened."""
    present = opening(voters)[:2]
    with a_hub(folder / "data") as hub, a_hub(folder / "cold") as cold:
        cold.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
        hub.prepare(council(voters), *present, *acts(delegates(voters), events))
        starts = [starting(one, one.cookies("W1", DOORS["hall"])) for one in (hub, cold)]
        (replays,) = in_turn(1, 1, starts[0])
        _serve_until_snapshot(hub)
        long, short, bare = in_turn(QUICK_ROUNDS if quick else ROUNDS, 1, *starts, bare_start)
    figures: dict[str, object] = {
        "restart_s": round(middle(long).last / 1e3, 3),
        "restart_x_cold": round(middle(long).last / middle(short).last, 3),
        "without_snapshot_s": round(middle(replays).last / 1e3, 3),
    }
    return start_figures(long, bare, figures | {"bars": BARS})


def _serve_until_snapshot(hub: Hub) -> None:
    """The journal was written without a hub, which would have saved snapshots as it grew."""
    hub.start()
    deadline = time.monotonic() + SNAPSHOT_SECONDS
    while not (hub.data / FOLDER / "session-1").exists():
        if time.monotonic() > deadline:
            raise Unable("the hub saved no snapshot")
        time.sleep(0.1)
    hub.kill()
