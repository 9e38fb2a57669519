"""How many can watch the broadcast, and what that costs a vote on the same core.

Hub, media process, encoder and portal share one core. Ever larger crowds watch with the picture,
until one of them is disturbed. The fan-out is measured as in `bench/office.py`.
"""

import sys
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack
from multiprocessing import get_context
from pathlib import Path

import httpx

from bench.ballots import council, opening
from bench.broadcast_camera import filming
from bench.broadcast_players import give_way, watch
from bench.machine import pin, places
from bench.office import VOTERS, WARM, fanout_figures, voting
from bench.portal_live import published
from bench.product import started
from bench.rounds import BUSY_MOST, Invalid, Round, Unable, check, middle
from hub.settings import Settings
from tests.hub.served import START_SECONDS, Hub, a_hub
from tests.support.ports import free_port
from tests.support.servers import children, wait_until

CROWDS, QUICK_CROWDS = (250, 500, 750, 1000, 1500, 2000, 3000), (100, 250, 500)
SECONDS, QUICK_SECONDS, ROUNDS = 60.0, 24.0, 50
BARS = {"viewers": Settings().broadcast_viewers, "fanout_x": 1.1}


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """`viewers` is the largest crowd of which nobody ran dry; the fan-out is beside that one."""
    port, steps = free_port(), list[dict[str, object]]()
    figures: dict[str, object] = {"viewers": 0, "steps": steps, "bars": BARS}
    with ExitStack() as stack:
        hub = _on_air(folder / "data", port, stack)
        pool = stack.enter_context(ProcessPoolExecutor(1, get_context("spawn"), give_way))
        ballot = voting(hub, folder, stack)
        for many in QUICK_CROWDS if quick else CROWDS:
            alone, loaded = _alone(ballot, port), list[Round]()
            watching = pool.submit(watch, port, many, QUICK_SECONDS if quick else SECONDS)
            while not watching.done():
                loaded.append(ballot())
            crowd, vote = watching.result(), fanout_figures(alone, loaded[len(loaded) // 3 :])
            steps.append({"crowd": many, **crowd._asdict(), "fanout_x": vote["fanout_x"]})
            print(steps[-1], file=sys.stderr)
            check(alone, middle(loaded).busy, figures)
            if crowd.disturbed and crowd.busy > BUSY_MOST:
                raise Invalid("the players were over 90 % busy", figures)
            if crowd.disturbed:
                break
            figures |= {"viewers": many, "megabits": crowd.megabits, **vote}
    return figures


def _on_air(data: Path, port: int, stack: ExitStack) -> Hub:
    chosen = {"PORTAL": "serve", "PORTAL_PORT": port, "BROADCAST": "true"}
    chosen |= {"MEDIA": "serve", "MEDIA_PORT": free_port(), "MEDIA_HOSTS": "127.0.0.1"}
    chosen |= dict.fromkeys(("BROADCAST_VIEWERS", "BROADCAST_PICTURES"), 1_000_000)
    named = {f"NGHITRUONG_{name}": str(entry) for name, entry in chosen.items()}
    hub = stack.enter_context(a_hub(data, None, **named))
    hub.prepare(council(VOTERS), *opening(VOTERS))
    published(hub)
    process = started(hub)
    stack.enter_context(filming(hub))
    _await_picture(port)
    for child in children(process):
        pin(child, places()[0])
    return hub


def _alone(ballot: Callable[[], Round], port: int) -> list[Round]:
    """The encoder is at work here too, so the ratio is the crowd's cost."""
    _await_picture(port)
    return [ballot() for _ in range(WARM + ROUNDS)][WARM:]


def _await_picture(port: int) -> None:
    with httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=START_SECONDS) as portal:
        payload = dict[str, str]()

        def is_on() -> bool:
            nonlocal payload
            payload = portal.post("/broadcast/seat", data={"seat": payload.get("seat", "")}).json()
            return payload["state"] == "on" and "unseen" not in payload

        try:
            wait_until(is_on, 2 * START_SECONDS)
        except TimeoutError:
            raise Unable("the hall's picture did not come on air") from None
