"""One event to a thousand screens by what others use: hub, floor and peer in turn, in one run."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from bench.fanout import Sides, sides
from bench.load import Screens
from bench.notices import say
from bench.peers import openslides
from bench.peers.known import OPENSLIDES, PEERS, served
from bench.rounds import Invalid, Round, as_figures, check, in_turn, middle, steadiness
from bench.tls import plain_and_tls

SCREENS = 1000
ROUNDS, QUICK_ROUNDS, WARM = 40, 8, 2
SLOW_ROUNDS, QUICK_SLOW_ROUNDS = 12, 4
AHEAD = 1.0  # every ratio of a peer to the hub is meant to be above it


def measure(
    folder: Path, *, quick: bool, only: Sequence[str] = (), screens: int = SCREENS
) -> dict[str, object]:
    """Return by how much the hub's processor time a message is less than each peer's."""
    names = only or tuple(name for name in PEERS if name != OPENSLIDES or not quick)
    return plain_and_tls(folder, partial(_measure, quick=quick, names=names, screens=screens))


def _measure(
    folder: Path, *, tls: bool, quick: bool, names: Sequence[str], screens: int
) -> dict[str, object]:
    names = [name for name in names if name != OPENSLIDES or not tls]
    figures: dict[str, object] = {"bars": {key: AHEAD for name in names for key in _ratios(name)}}
    if not names:
        return figures
    disturbed: list[str] = []
    with sides(folder / "ours", screens, tls=tls) as ours:
        for name in names:
            try:
                beside = _beside_openslides if name == OPENSLIDES else partial(_beside, tls=tls)
                figures |= beside(ours, name, folder, screens, quick=quick)
            except Invalid as error:
                figures |= error.figures
                disturbed.append(f"{name}: {error}")
    if disturbed:
        raise Invalid("; ".join(disturbed), figures)
    return figures


def _ratios(name: str) -> list[str]:
    return [f"{name}_x"] if name == OPENSLIDES else [f"cheaper_than_{name}", f"sooner_than_{name}"]


def _beside(
    ours: Sides, name: str, folder: Path, count: int, *, quick: bool, tls: bool
) -> dict[str, object]:
    peer = PEERS[name]
    screens = [(peer.path, "-")] * (count + 1)
    with (
        served(peer, folder, tls=tls) as server,
        Screens(folder / "ours" / "screens", server.port, screens, tls=tls) as come,
    ):
        come.quiet()
        theirs = say(come, server.process, peer.form)
        rounds = QUICK_ROUNDS if quick else ROUNDS
        sides_in_turn = in_turn(rounds, WARM, ours.product, ours.floor, theirs)
    product, floor, other = map(middle, sides_in_turn)
    figures: dict[str, object] = {
        f"cheaper_than_{name}": round(other.processor / product.processor, 2),
        f"sooner_than_{name}": round(other.last / product.last, 2),
        name: _table(sides_in_turn)
        | {"peer_cpu_x_floor": round(other.processor / floor.processor, 2)},
    }
    check(sides_in_turn[1], max(product.busy, floor.busy), figures)
    return figures


def _beside_openslides(
    ours: Sides, name: str, folder: Path, count: int, *, quick: bool
) -> dict[str, object]:
    with (
        openslides.served(folder) as server,
        openslides.guests(folder / "ours" / "screens", server, count) as change,
    ):
        rounds = QUICK_SLOW_ROUNDS if quick else SLOW_ROUNDS
        sides_in_turn = in_turn(rounds, 1, ours.product, ours.floor, change)
    product, floor, other = map(middle, sides_in_turn)
    figures: dict[str, object] = {
        f"{name}_x": round(other.from_press / product.from_press, 1),
        name: _table(sides_in_turn),
    }
    check(sides_in_turn[1], max(product.busy, floor.busy), figures)
    return figures


def _table(sides_in_turn: list[list[Round]]) -> dict[str, object]:
    product, floor, other = map(middle, sides_in_turn)
    return {
        "product": as_figures(product),
        "floor": as_figures(floor),
        "peer": as_figures(other),
        "floor_x_usual": round(steadiness(sides_in_turn[1]), 3),
        "rounds": len(sides_in_turn[0]),
    }
