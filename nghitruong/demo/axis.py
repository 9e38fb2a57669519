"""Joins the made-up council to a simulated axis."""

from collections.abc import Iterator
from contextlib import contextmanager

from msgspec.structs import replace

from hub.settings import Settings
from office.papers.exchange.simulator.bodies import DEMO_COUNCIL
from office.papers.exchange.simulator.server import running
from office.papers.exchange.simulator.wire import SYSTEM_ID

FOLDER, POLL_SECONDS = "axis", 10


@contextmanager
def with_axis(chosen: Settings) -> Iterator[Settings]:
    """Yield settings that lead to the simulator, unless they name an end of their own."""
    if chosen.exchanges:
        yield chosen
        return
    with running(chosen.data_dir / FOLDER) as simulator:
        yield replace(
            chosen,
            exchange_protocol="vdxp",
            exchange_url=simulator.vdxp_url,
            exchange_system_id=SYSTEM_ID,
            exchange_secret=simulator.secret,
            exchange_organ_id=DEMO_COUNCIL.id,
            exchange_poll_seconds=min(chosen.exchange_poll_seconds, POLL_SECONDS),
        )
