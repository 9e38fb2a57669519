"""Signing at a hub in its own process: a demonstration, and a power cut."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

import httpx
import pytest

from hub.meeting.kinds import Mark
from nghitruong.app.application import Application
from nghitruong.demo.office.signing import DEMO_NOTICE, add_demo_notice
from office.kit.files.content import read_stored_file
from office.kit.jobs.worker import Worker
from office.papers.signing.verification import check_pdf
from tests.hub.meeting.sentences import plan
from tests.office.papers.outgoing.papers import row_of
from tests.office.papers.signing.bureau import ISSUE, SIGN, shown, with_file
from tests.office.papers.signing.papers import CHAIR, submitted
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]


def test_a_demonstration_signs_in_one_press_and_says_so(office):
    office.hub.prepare(plan(mark=Mark.DEMONSTRATION))
    house = Application(office.hub.doors.settings)
    try:
        house.load()
        for _ in range(2):  # as if the job ran again
            add_demo_notice(house.site)
        assert Worker(house.site.office, house.site.auth.settings, [DEMO_NOTICE]).run_due() == 2
    finally:
        house.close()
    office.hub.start()
    for person, path in (("A1", SIGN), ("C1", ISSUE)):
        visitor = office.visitor(person)
        visitor.open(path)
        assert 'value="trial" checked' in visitor.page
        visitor.follow(visitor.send(path, way="trial", paper=shown(visitor)))
        assert "TEST: this document is signed with a test certificate" in visitor.text()
    assert "number 01/TB-HĐND" in visitor.text()


def killed_at(stamp: int, office, authority, visitor, path: str, key: bytes) -> None:
    """Kill the hub while it waits for a time stamp, with the signatures before that one made."""
    reached, killed = Event(), Event()
    authority.asked.clear()

    def hold(_: str) -> None:
        if len(authority.asked) == stamp:
            reached.set()
            killed.wait(PATIENCE)

    authority.before = hold
    with ThreadPoolExecutor(1) as pool:
        pressed = pool.submit(with_file, visitor, path, key)
        assert reached.wait(PATIENCE)
        office.hub.kill()
        killed.set()
        assert isinstance(pressed.exception(), httpx.TransportError)
    authority.before = lambda _: None
    office.hub.start()


@pytest.mark.no_cover
def test_a_hub_killed_while_signing_or_issuing_leaves_nothing_half_done(
    office, authority, trusting
):
    office.hub.environment["NGHITRUONG_SIGNING_ROOTS_AT"] = str(authority.roots)
    office.hub.environment["NGHITRUONG_SIGNING_TIME_URL"] = authority.time_url
    settings, chair, clerk = office.opens().hub.doors.settings, *map(office.visitor, ("A1", "C1"))
    with office.tables() as engine:
        papers = [submitted(engine, settings), submitted(engine, settings, CHAIR)]
        before = row_of(engine, papers[1])
        killed_at(1, office, authority, chair, SIGN, authority.file("chair"))
        assert row_of(engine, papers[1]) == before
        with_file(chair, SIGN, authority.file("chair"))
        before = row_of(engine, papers[1])
        killed_at(6, office, authority, clerk, ISSUE, authority.file("seal"))  # the second seal
        assert (row_of(engine, papers[0]).number, row_of(engine, papers[1])) == (1, before)
        with_file(clerk, ISSUE, authority.file("seal"))
        last = row_of(engine, papers[1])
    report = check_pdf(read_stored_file(settings, last.pdf), trusting)
    assert (last.number, report.verdict, len(report.signatures)) == (2, "valid", 4)
