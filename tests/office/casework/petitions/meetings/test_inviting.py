"""Invitations from a real hub to a real mail server, and on the delegates' own page."""

import re

import pytest

from hub.auth.service import Door
from hub.clock import localtime
from hub.settings import Settings
from office.casework.petitions.meetings.inviting import LETTERS
from office.casework.petitions.meetings.papers import subject_of
from office.kit.changes import change
from office.kit.jobs.worker import Worker
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.store import find_paper
from office.papers.paperwork.drafts import paper_path
from tests.office.casework.petitions.meetings.planning import ACT, ONE, add_communes, plan
from tests.office.secretariat import read_pdf
from tests.office.sessions.members.council import (
    BY,
    Postbox,
    council,
    enclosed,
    give_addresses,
    invitation_in,
)
from tests.support.days import day_ahead

pytestmark = pytest.mark.slow


def event(mail):
    found = invitation_in(mail)
    assert found["METHOD"] == ("CANCEL" if found["STATUS"] == "CANCELLED" else "REQUEST")
    return found["UID"], int(found["SEQUENCE"]), found["DTSTART"][-5:], found["STATUS"]


def issue_invitation(office, clerk, edition):
    """Submit the invitation, number it as signed in ink, and file its PDF as the scan."""
    clerk.open(path := paper_path(subject_of(1)))
    typed = {} if '<select id="signer"' in clerk.page else {"signer": "Lê An"}
    assert clerk.fill_in(f"{path}/submit", **typed).is_redirect
    with office.tables() as tables, change(tables, BY, now := office.hub.clock.now()) as tx:
        number = next_number(tx.connection, "invitation", localtime(now).date())
        operations.number_on_paper(tx, edition, number)
        operations.issue_scan(tx, edition, find_paper(tx.connection, edition).pdf)


@pytest.fixture
def postbox():
    with (made := Postbox()).listening():
        yield made


@pytest.fixture
def clerk(office, postbox):
    chosen = postbox.settings | {"language": "vi"}
    office.hub.environment |= {f"NGHITRUONG_{k.upper()}": str(v) for k, v in chosen.items()}
    return office.opens(council()).visitor("C1")


@pytest.fixture
def act(office, postbox, clerk):
    """Plan a meeting whose invitation has its number, and give a way to press its keys."""
    settings = Settings(data_dir=office.hub.data, origins=(office.hub.url,), **postbox.settings)

    def press(*names):
        for name in names:
            clerk.open(ONE)
            assert clerk.send(ACT, act=name).status_code == 303
        Worker(tables, settings, [LETTERS]).run_due()

    with office.tables() as tables:
        add_communes(tables)
        give_addresses(tables, "A1")
        plan(clerk, day=day_ahead(3), venue="Nhà văn hóa thôn 3")
        issue_invitation(office, clerk, 1)
        yield press


def test_the_group_is_invited_once_and_told_of_each_change(office, postbox, clerk, act):
    delegate = office.visitor("A1", Door.SEAT)
    assert delegate.open("/my/meetings/1/lich.ics").status_code == 404
    act("invite", "invite")
    first = postbox.take(1)["A1"]
    assert re.search("01/GM-HĐND.*Nhà văn hóa thôn 3", read_pdf(enclosed(first, ".pdf")), re.S)
    assert "Tiếp xúc cử tri xã Ưu Lộc" in delegate.open("/my").text
    assert "Nhà văn hóa thôn 3" in delegate.open("/my/meetings").text
    assert "BEGIN:VEVENT" in delegate.open("/my/meetings/1/lich.ics").text
    assert delegate.open("/my/meetings/1/bien-ban.pdf").status_code == 404
    clerk.open(f"{ONE}/edit")
    clerk.follow(clerk.fill_in(f"{ONE}/edit", hour="15h"))
    assert "Báo thay đổi cho đại biểu" in clerk.text()
    act("invite")
    moved = postbox.take(1)["A1"]
    act("cancelled", "invite")
    uids, sequences, *rest = zip(*map(event, (first, moved, postbox.take(1)["A1"])), strict=True)
    assert rest == [("14:00", "15:00", "15:00"), ("TENTATIVE", "TENTATIVE", "CANCELLED")]
    assert (len(set(uids)), list(sequences)) == (1, sorted(set(sequences)))
    assert not postbox.take()


def test_an_annulled_number_leaves_the_invitation(office, clerk, act):
    clerk.open("/office/outgoing/1/annul")
    clerk.fill_in("/office/outgoing/1/annul", reason="Nhầm")
    copy = " ".join(read_pdf(clerk.open(f"{ONE}/files/giay-moi.pdf").content).split())
    assert copy.count("01/GM-HĐND") == copy.count("thay thế Giấy mời số 01/GM-HĐND") == 1
    issue_invitation(office, clerk, 2)
    assert "02/GM-HĐND" in clerk.open(ONE).text
