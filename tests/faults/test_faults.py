"""Whatever fails in mid-vote: nothing acknowledged is lost or doubled, and all screens agree again.

The short form plays what happens most; `make soak` plays every kind again and again.
"""

import os
from pathlib import Path
from statistics import median

import pytest

from tests.faults.clocks import OF_CLOCKS
from tests.faults.play import HEALED_SECONDS, Act, chosen, play
from tests.support.failures import expects_error
from tests.support.machine import require
from tests.support.pace import Pace

pytestmark = [
    pytest.mark.slow,
    expects_error("nothing was recorded|the journal lost events", always=False),
    expects_error("Error closing cursor: OperationalError", always=False),
    # The database ends the transaction of a hub that is paused or cut off.
    expects_error("Error closing cursor: IdleInTransactionSessionTimeout", always=False),
    expects_error("another server has become the record", always=False),  # "two primaries"
    # The worker may run a job while the database is down, and tries it again later.
    expects_error(r"job \d+ \(\S+\) failed: OperationalError", always=False),
]

SHORT = (
    "hub killed",
    "database killed",
    "cut at COMMIT",
    "Redis killed",
    "hub–database silent",
    "hub paused",
    "hall–hub cut",
    "everything restarted",
    *list(OF_CLOCKS)[-1:],
    "two primaries",
)
SEED = 8
LONG = 216


def tell(act: Act) -> None:
    print(act)


@pytest.mark.no_cover
@pytest.mark.timeout(240)
@pytest.mark.parametrize(
    "faults",
    [pytest.param(SHORT[:4], id="first"), pytest.param(SHORT, id="ten", marks=pytest.mark.long)],
)
async def test_what_fails_most_often(tmp_path: Path, pace: Pace, faults: tuple[str, ...]) -> None:
    if OF_CLOCKS.keys() & faults:
        require("libfaketime")
    played = await play(tmp_path, faults, SEED, tell)
    assert len(played.acts) == played.tally.votes == len(faults)
    assert median(act.agreed for act in played.acts) <= pace.bar(HEALED_SECONDS)


@pytest.mark.soak
@pytest.mark.timeout(3600)
async def test_every_fault_again_and_again(tmp_path: Path) -> None:
    seed = int(os.environ.get("SEED", SEED))
    played = await play(tmp_path, chosen(LONG, seed), seed, tell)
    assert played.tally.votes == LONG
    assert max(act.agreed for act in played.acts) <= HEALED_SECONDS
