"""One event to a thousand hall displays: the hub beside a C loop that does nothing but send().

The desk shows a notice; its patch is about 300 bytes. Measured from the frame that tells the desk
that it is recorded, which leaves before the first display is told, until the last display has it.
Then the same with four thousand, and the thousand over TLS, where the loop calls SSL_write().
"""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import NamedTuple

from bench.load import Screens, Served, compiled
from bench.machine import memory_kb
from bench.notices import EVENT_BYTES, say, show
from bench.product import doors, started
from bench.rounds import Round, as_figures, check, in_turn, middle, steadiness
from bench.tls import certificate_arguments, plain_and_tls
from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub
from tests.support.ports import free_port

SCREENS, MANY_SCREENS = 1000, 4000
ROUNDS, QUICK_ROUNDS, WARM = 100, 30, 5
MANY_ROUNDS, QUICK_MANY_ROUNDS = 40, 15
STEADY_SECONDS = 5  # longer than the period of the hub's checks
STEADY_KB, MAX_READINGS = 1024, 6
TLS_BARS = {"cpu_x_floor": 1.25, "last_x_floor": 1.5}
BARS = TLS_BARS | {"cpu_x_floor_4000": 1.9, "screen_kb": 32.0}


class Sides(NamedTuple):
    """The hub and the floor, each with its screens connected."""

    product: Callable[[], Round]
    floor: Callable[[], Round]
    screen_kb: float  # what a connected screen takes of the hub's memory


def measure(
    folder: Path, *, quick: bool, screens: int = SCREENS, many: int = MANY_SCREENS
) -> dict[str, object]:
    """Return how the hub compares with the floor, without and with TLS."""
    return plain_and_tls(folder, partial(_measure, quick=quick, screens=screens, many=many))


def _measure(folder: Path, *, tls: bool, quick: bool, screens: int, many: int) -> dict[str, object]:
    with sides(folder / "some", screens, tls=tls) as some:
        rounds = QUICK_ROUNDS if quick else ROUNDS
        product, floor = in_turn(rounds, WARM, some.product, some.floor)
    figures = _figures(product, floor, some.screen_kb, screens)
    figures["bars"] = TLS_BARS if tls else BARS
    if not tls:
        with sides(folder / "many", many, tls=False) as more:
            rounds = QUICK_MANY_ROUNDS if quick else MANY_ROUNDS
            product_many, floor_many = in_turn(rounds, WARM, more.product, more.floor)
        figures["cpu_x_floor_4000"] = _ratio(product_many, floor_many)
        figures["screen_kb_4000"] = round(more.screen_kb, 1)
    check(floor, _busy(product, floor), figures)
    return figures


@contextmanager
def sides(folder: Path, count: int, *, tls: bool) -> Iterator[Sides]:
    """Give hub and floor with so many screens each."""
    folder.mkdir()
    load, port = compiled("screens", folder), free_port()
    certificate = certificate_arguments(folder, tls=tls)
    with (
        a_hub(folder / "data", NGHITRUONG_TLS=str(tls).lower()) as hub,
        Served(port, str(compiled("floor", folder)), str(port), *certificate) as served,
    ):
        hub.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
        process = started(hub)
        halls = doors(hub, "hall", (f"W{n}" for n in range(count)))
        desk = doors(hub, "desk", (CHAIR,))
        empty = _steady_memory_kb(process) if count >= SCREENS else memory_kb(process)
        with Screens(load, hub.port, desk + halls, tls=tls) as screens:
            screens.quiet()
            each = (memory_kb(process) - empty) / count
            with Screens(load, port, [("/", "-")] * (count + 1), tls=tls) as floor_screens:
                yield Sides(show(screens, process), say(floor_screens, served.process), each)


def _steady_memory_kb(process: int) -> int:
    """Return the hub's memory once it is steady. Its first checks create the office's tables."""
    size = memory_kb(process)
    for _ in range(MAX_READINGS):
        time.sleep(STEADY_SECONDS)
        before, size = size, memory_kb(process)
        if size - before < STEADY_KB:
            break
    return size


def _ratio(product: list[Round], floor: list[Round]) -> float:
    return round(middle(product).processor / middle(floor).processor, 3)


def _busy(product: list[Round], floor: list[Round]) -> float:
    return max(middle(product).busy, middle(floor).busy)


def _figures(
    product: list[Round], floor: list[Round], screen_kb: float, count: int
) -> dict[str, object]:
    ours, least = middle(product), middle(floor)
    each = count / 1e3
    return {
        "cpu_x_floor": _ratio(product, floor),
        "last_x_floor": round(ours.last / least.last, 3),
        "screen_kb": round(screen_kb, 1),
        "screens": count,
        "event_bytes": EVENT_BYTES,
        "rounds": len(product),
        "product": as_figures(ours, processor_us_a_screen=ours.processor / each),
        "floor": as_figures(least, processor_us_a_screen=least.processor / each),
        "floor_x_usual": round(steadiness(floor), 3),
    }
