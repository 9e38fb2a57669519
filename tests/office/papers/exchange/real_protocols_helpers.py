"""What `test_real_protocols.py` shares with other tests."""

import pytest

from office.papers.exchange.simulator.gateway import CLIENT_ID
from office.papers.exchange.simulator.server import running
from office.papers.exchange.tables import inbox
from tests.office.papers.exchange.councils import rounds, two_councils


@pytest.fixture
def protocol():
    return "vdxp"


@pytest.fixture
def axis(tmp_path):
    with running(tmp_path / "axis") as simulator:
        yield simulator


@pytest.fixture
def both(axis, protocol, tmp_path, office_db, bundled):
    settings = {
        "exchange_protocol": protocol,
        "exchange_url": axis.vdxp_url if protocol == "vdxp" else axis.url,
        "exchange_secret": axis.secret,
        "exchange_token_url": axis.token_url,
        "exchange_client_id": CLIENT_ID,
    }
    with two_councils(tmp_path, office_db, **settings) as councils:
        rounds(*councils)
        yield councils


def calls(axis, operation: str) -> int:
    return sum(request.operation == operation for request in axis.requests)


def subjects(council) -> list[str]:
    return [subject for (subject,) in council.rows(inbox, "subject") if subject]
