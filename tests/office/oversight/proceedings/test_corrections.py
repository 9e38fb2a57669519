"""An issued paper is corrected by a new edition, and only the changed tasks need a review."""

import pytest
from sqlalchemy import select

from hub.auth.service import Door
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.state.host_state import MeetingPurpose, NoteKind
from office.casework.tasks.tables import tasks
from office.oversight.ledger.tables import promises
from office.papers.outgoing.operations import annul, give_back
from office.papers.outgoing.recipients import Delivery, with_delivery
from office.papers.outgoing.tables import outgoing
from tests.office.oversight.proceedings.papers_helpers import clerk as clerk
from tests.office.oversight.proceedings.papers_helpers import path_of
from tests.office.secretariat import read_pdf
from tests.office.sessions.meetings.council import STANDING

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def issued(clerk, name, kind, **fields):
    """Issue a paper with two duties. Return it, and the key of the first one's line."""
    terms = {"item": "1", "kind": kind, "assignee": "Sở Tài chính", "due": str(clerk.today)}
    notes = (WriteNote(text=words, **terms) for words in ("Bố trí 300 triệu đồng", "Rà soát chợ"))
    number = clerk.held(STANDING, *notes, **fields)
    clerk.start()
    paper = clerk.issue(path_of(number, name))
    return paper, f"note:{next(iter(clerk.office.meeting(number).notes))}"


def to_send(clerk):
    with clerk.change() as tx:
        return tx.connection.scalars(
            select(outgoing.c.id).where(with_delivery(Delivery.UNSENT))
        ).all()


def test_a_notice_is_corrected_without_losing_its_number(clerk, office):
    first, line = issued(clerk, "conclusions", NoteKind.CONCLUSION)
    minutes, correction = (
        path_of(first.session, name) for name in ("minutes", "correct-conclusions")
    )
    assert "Nothing differs" in clerk.post(correction, "submit")
    assert "differs in wording" in clerk.post(correction, "submit", recipients="Sở Y tế")
    clerk.web.open(f"{minutes}?line={line}")
    assert "01/TB-TTHĐND is already submitted or issued" in clerk.web.text()
    assert "earlier wording" not in clerk.web.text()
    clerk.web.follow(clerk.web.fill_in(f"{minutes}/note", text="Bố trí 900 triệu đồng"))
    assert "01/TB-TTHĐND still has the earlier wording" in clerk.web.text()

    member = office.visitor("A20", Door.SEAT).browser
    own_file = f"/my/papers/{first.session}/conclusions"
    assert member.get(f"/my/papers/{first.session}/correct-conclusions").is_client_error
    assert clerk.post(correction, "submit") == ""
    assert "900" not in read_pdf(member.get(own_file).content)
    with clerk.change() as tx:
        give_back(tx, clerk.rows(outgoing)[-1].id, "Xem lại")
    second = clerk.issue(correction)
    assert "900" in read_pdf(member.get(own_file).content)
    words = clerk.read(first.link)
    assert "đính chính và thay thế Thông báo số 01/TB-TTHĐND ngày" in words
    assert "nay sửa thành “Bố trí 900 triệu đồng." in words
    assert words.count("Rà soát chợ") == 1
    replaced = clerk.rows(outgoing)[0]
    assert (replaced.state, second.notation) == ("issued", "02/TB-TTHĐND")
    assert second.notation in replaced.note
    assert to_send(clerk) == [second.id]
    assert "Replaced by a correction" in clerk.web.open("/office/outgoing").text
    changed, same = clerk.rows(tasks)
    assert (changed.source_change, same.source_change) == ("words", "")
    assert second.notation in same.source_title

    with clerk.change() as tx:
        annul(tx, second.id, "Nhầm")
    assert [task.source_change for task in clerk.rows(tasks)] == ["", ""]
    assert clerk.rows(outgoing)[0].note == ""
    assert to_send(clerk) == [first.id]


def test_a_notice_after_an_annulled_one_names_it(clerk):
    first, line = issued(clerk, "conclusions", NoteKind.CONCLUSION)
    with clerk.change() as tx:
        annul(tx, first.id, "Sai số tiền")
    assert clerk.post(first.link, "note", line, text="Bố trí 900 triệu đồng") == ""
    clerk.issue(first.link)
    assert "Thông báo này thay thế Thông báo số 01/TB-TTHĐND" in clerk.read(first.link)
    assert [task.source_change for task in clerk.rows(tasks)] == ["words", ""]


def test_the_ledger_has_the_promises_of_the_edition_in_force(clerk):
    first, line = issued(clerk, "hearing", NoteKind.PROMISE, purpose=MeetingPurpose.HEARING)
    correction = path_of(first.session, "correct-hearing")
    assert clerk.post(correction, "note", line, remove="1") == ""
    clerk.issue(correction)
    assert "Bỏ nội dung “Sở Tài chính cam kết: Bố trí 300" in clerk.read(first.link)
    with clerk.change() as tx:
        annul(tx, first.id, "Đã thay thế")
    assert [row.text for row in clerk.rows(promises)] == ["Rà soát chợ"]
    assert [task.source_change for task in clerk.rows(tasks)] == ["gone", ""]
