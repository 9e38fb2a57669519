"""A rehearsal starts from the office, beside the real hub, and leaves its record alone."""

import fcntl
from urllib.parse import urlsplit

import pytest

from hub.meeting.sitting.session import OpenSitting
from tests.hub.meeting.sentences import CHAIR, DELEGATES, people, plan
from tests.office.secretariat import Secretariat, Visitor, read_pdf
from tests.support.ports import free_port

PAGE = "/office/rehearsal"
pytestmark = pytest.mark.timeout(180)


def started(office: Secretariat, port: int | None) -> Visitor:
    clerk = office.visitor("C1")
    clerk.open(PAGE)
    clerk.fill_in(PAGE, port=str(port))
    return clerk


def when_over(office: Secretariat, clerk: Visitor) -> str:
    with (office.hub.data / "rehearsal/told.txt").open("rb") as told:
        fcntl.flock(told, fcntl.LOCK_EX)
    assert clerk.open(f"{PAGE}/progress").json()["over"]
    return clerk.open(PAGE).text


@pytest.mark.long
def test_it_runs_to_its_report(office: Secretariat) -> None:
    few = tuple(one for one in people() if one.id not in (*DELEGATES[6:], "B1"))
    before = office.opens(plan(people=few)).meeting()
    clerk = started(office, free_port())
    assert "Download the report" in when_over(office, clerk)
    assert "hđnd tỉnh" in read_pdf(clerk.open(f"{PAGE}/report").content).lower()
    assert office.meeting() == before


@pytest.mark.slow
def test_a_port_in_use_is_said(office: Secretariat) -> None:
    port = urlsplit(office.opens().hub.url).port
    page = when_over(office, started(office, port))
    assert "was not completed" in page
    assert f":{port}" in page


def test_it_is_stopped_by_its_key(office: Secretariat) -> None:
    clerk = started(office.opens(), free_port())
    clerk.open(PAGE)
    clerk.send(f"{PAGE}/stop")
    page = when_over(office, clerk).lower()
    assert "was not completed" in page or "not ready" in page


@pytest.mark.slow
def test_none_starts_beside_a_sitting(office: Secretariat) -> None:
    office.opens(None, (CHAIR, OpenSitting(sitting="B1")))
    assert "A sitting is under way" in started(office, free_port()).refusal()
