"""What `test_bodies.py` shares with other tests."""

import pytest

from office.papers.exchange.simulator.server import running
from office.papers.exchange.tables import PATH
from tests.office.papers.exchange.councils import rounds, two_councils
from tests.office.papers.registers.desk import read

BODIES = f"{PATH}/bodies"


@pytest.fixture
def axis(tmp_path):
    with running(tmp_path / "axis") as simulator:
        yield simulator


@pytest.fixture
def both(axis, tmp_path, office_db, bundled):
    with two_councils(tmp_path, office_db, exchange_url=axis.url) as councils:
        rounds(*councils)
        yield councils


def fetch(council) -> str:
    council.press(BODIES)
    council.work()
    return read(council.clerk, BODIES)
