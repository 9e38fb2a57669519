"""A body's paper asks for its conclusions to change, and journal and tasks follow its issue."""

from datetime import timedelta

import pytest

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.state.host_state import MeetingPurpose, NoteKind
from office.casework.tasks.tables import tasks
from office.kit.notices.tables import notice
from office.oversight.ledger.tables import promises
from office.oversight.proceedings.tables import duties, editions
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.journal_queue import queued_update
from office.papers.paperwork.tables import journal_updates
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.oversight.proceedings.papers_helpers import clerk as clerk
from tests.office.oversight.proceedings.papers_helpers import path_of, wait_for
from tests.office.papers.paperwork.in_word import answer, edited, upload, with_line
from tests.office.sessions.meetings.council import STANDING

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]

FINANCE, FRONT = "Sở Tài chính", "Ủy ban Mặt trận Tổ quốc"  # X6 and X7 head them
MONEY, MARKETS, BRIDGE = "Bố trí 300 triệu đồng", "Rà soát các chợ", "Kiểm tra cầu Phú Trầm"
OUTDATED = "The submitted text differs from what the record gives now"


def held(clerk, name="conclusions", kind=NoteKind.CONCLUSION, **fields):
    """Return a meeting with one duty under each of its two items, and the path of its paper."""
    terms = {"kind": kind, "assignee": FINANCE, "due": str(day(clerk, 10))}
    notes = WriteNote(item="1", text=MONEY, **terms), WriteNote(item="2", text=MARKETS, **terms)
    number = clerk.held(STANDING, *notes, **fields)
    clerk.start()
    return number, path_of(number, name)


def day(clerk, days):
    return clerk.today + timedelta(days=days)


def typed(clerk, days):
    return f"{day(clerk, days):%d/%m/%Y}"


def ask(clerk, path, edit, **values):
    """Edit the paper in Word, and ask for the record to follow."""
    upload(clerk.web, path, edit(clerk.web.browser.get(f"{path}/file?docx").content))
    assert answer(clerk.web, path, "ask", **values).status_code == 303, clerk.web.refusal()


def replacing(old, new):
    return lambda content: edited(content, {old: new})


def adding(clerk, after, words=BRIDGE):
    line = f"- Giao {FRONT} {words}, xong trước ngày {typed(clerk, 30)}."
    return lambda content: with_line(content, after, line)


def notes_of(clerk, number):
    notes = clerk.office.meeting(number).notes.values()
    return [(note.item, note.text, note.assignee, note.due) for note in notes]


def tasks_of(clerk):
    return [
        (task.title, task.body, task.due, task.status, task.source_change)
        for task in clerk.rows(tasks)
    ]


def issue(clerk, path):
    paper = clerk.issue(path)
    wait_for(lambda: not clerk.rows(journal_updates))
    return paper


def told(clerk, person):
    return [row.key for row in clerk.rows(notice) if row.person == person]


def check_signing(clerk):
    paper = clerk.rows(outgoing)[-1]
    operations.check_signing(clerk.engine, clerk.office.hub.doors.settings, paper.id)


def rewrite(clerk, number, place, **fields):
    """Change a note through the minutes, which are not locked."""
    note = list(clerk.office.meeting(number).notes)[place]
    assert clerk.post(path_of(number, "minutes"), "note", f"note:{note}", **fields) == ""


def test_nothing_moves_until_the_paper_is_issued(clerk, office):
    number, path = held(clerk)
    before, due = notes_of(clerk, number), day(clerk, 10)
    ask(clerk, path, replacing("300 triệu", "900 triệu"), assignee=FRONT, due=typed(clerk, 20))
    ask(clerk, path, adding(clerk, "900 triệu"), text=BRIDGE)
    assert clerk.post(path, "submit") == ""
    check_signing(clerk)
    with clerk.change() as tx:
        operations.give_back(tx, clerk.rows(outgoing)[-1].id, "Xem lại")
    assert clerk.post(path, "submit") == ""
    with clerk.change() as tx:
        row = clerk.rows(outgoing)[-1]
        operations.number_on_paper(tx, row.id, next_number(tx.connection, row.series, clerk.today))
        operations.annul(tx, row.id, "Nhầm số")
    assert (clerk.rows(journal_updates), clerk.rows(tasks)) == ([], [])
    assert notes_of(clerk, number) == before

    paper = issue(clerk, path)
    assert notes_of(clerk, number) == [
        ("1", "Bố trí 900 triệu đồng", FRONT, str(day(clerk, 20))),
        ("2", MARKETS, FINANCE, str(due)),
        ("1", BRIDGE, FRONT, str(day(clerk, 30))),
    ]
    assert tasks_of(clerk) == [
        ("Bố trí 900 triệu đồng", FRONT, day(clerk, 20), "not_done", ""),
        (MARKETS, FINANCE, due, "not_done", ""),
        (BRIDGE, FRONT, day(clerk, 30), "not_done", ""),
    ]
    notes = office.meeting(number).notes
    assert [note.author for note in notes.values()] == [CLERK, CHAIR, CLERK]
    subjects = [f"meeting:{number}:{id}" for id in notes]
    assert [task.subject for task in clerk.rows(tasks)] == subjects
    assert [duty.subject for duty in clerk.rows(duties) if duty.paper == paper.id] == subjects
    assert {line.get("note") for line in clerk.rows(editions)[-1].lines} == {None, *notes}
    assert {FRONT, FINANCE} <= set(paper.recipients)
    words = clerk.read(path)
    assert words.index("900 triệu") < words.index(BRIDGE) < words.index(MARKETS)
    assert f"Giao {FRONT} thực hiện, hoàn thành trước ngày {typed(clerk, 20)}" in words
    clerk.web.open(path)
    assert OUTDATED not in clerk.web.text()
    rewrite(clerk, number, 1, text="Rà soát siêu thị")
    clerk.web.open(path)
    assert OUTDATED in clerk.web.text()


def test_two_corrections_move_add_and_withdraw_tasks_without_a_review(clerk, office):
    number, path = held(clerk)
    correction, due = path_of(number, "correct-conclusions"), day(clerk, 10)
    issue(clerk, path)
    before = tasks_of(clerk)
    ask(clerk, correction, replacing("300 triệu", "900 triệu"), assignee=FRONT)
    ask(clerk, correction, adding(clerk, MARKETS), text=BRIDGE)
    assert tasks_of(clerk) == before
    second = issue(clerk, correction)
    assert tasks_of(clerk) == [
        ("Bố trí 900 triệu đồng", FRONT, due, "not_done", ""),
        (MARKETS, FINANCE, due, "not_done", ""),
        (BRIDGE, FRONT, day(clerk, 30), "not_done", ""),
    ]
    assert all(second.notation in task.source_title for task in clerk.rows(tasks))
    assert all(second.notation in task.due_basis for task in clerk.rows(tasks))
    assert told(clerk, "X6") == ["tasks.notice_given", "tasks.notice_given", "tasks.notice_taken"]
    assert told(clerk, "X7") == ["tasks.notice_given", "tasks.notice_given"]
    assert {FRONT, FINANCE} <= set(second.recipients)

    ask(clerk, correction, replacing(typed(clerk, 30), typed(clerk, 40)))
    ask(clerk, correction, replacing(MARKETS, "Bỏ"), text="", assignee="", due="")
    third = issue(clerk, correction)
    assert tasks_of(clerk) == [
        ("Bố trí 900 triệu đồng", FRONT, due, "not_done", ""),
        (MARKETS, FINANCE, due, "withdrawn", ""),
        (BRIDGE, FRONT, day(clerk, 40), "not_done", ""),
    ]
    assert third.notation in clerk.rows(tasks)[1].remark
    assert (told(clerk, "X6")[-1], told(clerk, "X7")[-1]) == (
        "tasks.notice_withdrawn",
        "tasks.notice_updated",
    )
    assert notes_of(clerk, number) == [
        ("1", "Bố trí 900 triệu đồng", FRONT, str(due)),
        ("2", BRIDGE, FRONT, str(day(clerk, 40))),
    ]
    assert "Nothing differs" in clerk.post(correction, "submit")


def test_promises_follow_a_hearings_correction(clerk, office):
    number, path = held(clerk, "hearing", NoteKind.PROMISE, purpose=MeetingPurpose.HEARING)
    correction, due = path_of(number, "correct-hearing"), day(clerk, 10)
    issue(clerk, path)
    ask(clerk, correction, replacing("300 triệu", "900 triệu"), assignee=FRONT)
    ask(clerk, correction, adding(clerk, MARKETS), text=BRIDGE)
    issue(clerk, correction)
    notes = office.meeting(number).notes
    assert {note.kind for note in notes.values()} == {NoteKind.PROMISE}
    ids = [f"{number}:note-{id}" for id in notes]
    assert {row.id: (row.text, row.body, row.due) for row in clerk.rows(promises)} == {
        ids[0]: ("Bố trí 900 triệu đồng", FRONT, due),
        ids[1]: (MARKETS, FINANCE, due),
        ids[2]: (BRIDGE, FRONT, day(clerk, 30)),
    }
    assert [(it.subject, it.body, it.source_change) for it in clerk.rows(tasks)] == [
        (f"promise:{id}", body, "") for id, body in zip(ids, (FRONT, FINANCE, FRONT), strict=True)
    ]
    assert clerk.rows(tasks)[2].source_path.endswith(f"promise={ids[2]}")


def test_signing_is_refused_when_the_note_or_the_requesters_rights_have_changed(clerk, office):
    number, path = held(clerk)
    ask(clerk, path, replacing("300 triệu", "900 triệu"))
    assert clerk.post(path, "submit") == ""
    rewrite(clerk, number, 1, text="Rà soát siêu thị")  # nothing was asked of this one
    check_signing(clerk)
    for other, back in (
        ({"text": "Bố trí 500 triệu đồng"}, {"text": MONEY}),
        ({"assignee": FRONT}, {"assignee": FINANCE}),
    ):
        rewrite(clerk, number, 0, **other)
        with pytest.raises(UserError, match="request_overtaken"):
            check_signing(clerk)
        rewrite(clerk, number, 0, **back)
        check_signing(clerk)
    accounts.set_closed(office.hub.doors, CLERK, True, ActingUser("admin", ""), 1)
    with pytest.raises(UserError, match="requester_may_not"):
        check_signing(clerk)


def test_a_deputy_who_may_not_write_notes_cannot_ask_for_it(clerk, office):
    _, path = held(clerk)
    deputy = office.visitor("A2")
    upload(deputy, path, edited(deputy.browser.get(f"{path}/file?docx").content, {"300": "900"}))
    answer(deputy, path, "ask")
    assert "Only the chair, the secretary or a clerk" in deputy.refusal()
    assert answer(deputy, path, "record").status_code == 303


def test_a_change_that_the_journal_refuses_is_shown_until_the_record_agrees(clerk, office):
    number, path = held(clerk)
    ask(clerk, path, replacing("300 triệu", "900 triệu"))
    ask(clerk, path, adding(clerk, MARKETS), text=BRIDGE)
    assert clerk.post(path, "submit") == ""
    row = clerk.rows(outgoing)[-1]
    with clerk.change() as tx:
        operations.number_on_paper(tx, row.id, next_number(tx.connection, row.series, clerk.today))
    rewrite(clerk, number, 0, text="Bố trí 500 triệu đồng")  # while the scan is awaited
    with clerk.change() as tx:
        operations.issue_scan(tx, row.id, row.pdf)
    wait_for(lambda: clerk.rows(journal_updates)[0].refusal)
    assert [note[1] for note in notes_of(clerk, number)] == ["Bố trí 500 triệu đồng", MARKETS]
    for page in (path, "/office"):
        clerk.web.open(page)
        assert "01/TB-TTHĐND asks for. Somebody had changed the record" in clerk.web.text()
    stranger = office.visitor("A30")
    stranger.open("/office")
    assert "01/TB-TTHĐND" not in stranger.text()

    by_hand = {"item": "2", "text": BRIDGE, "assignee": FRONT, "due": typed(clerk, 30)}
    assert clerk.post(path_of(number, "minutes"), "note", "new", **by_hand) == ""
    rewrite(clerk, number, 0, text="Bố trí 900 triệu đồng")
    wait_for(lambda: not clerk.rows(journal_updates))
    texts = ["Bố trí 900 triệu đồng", MARKETS, BRIDGE]
    assert [note[1] for note in notes_of(clerk, number)] == texts
    subjects = [f"meeting:{number}:{id}" for id in office.meeting(number).notes]
    assert {task.subject: task.title for task in clerk.rows(tasks)} == dict(
        zip(subjects, texts, strict=True)
    )
    for page in (path, "/office"):
        clerk.web.open(page)
        assert "asks for" not in clerk.web.text()


def test_a_paper_issued_without_a_hub_changes_the_journal_when_one_runs(clerk, office):
    number, path = held(clerk)
    ask(clerk, path, adding(clerk, MONEY), text=BRIDGE)
    assert clerk.post(path, "submit") == ""
    office.hub.stop()
    row = clerk.rows(outgoing)[-1]
    with clerk.change() as tx:
        operations.number_on_paper(tx, row.id, next_number(tx.connection, row.series, clerk.today))
        operations.issue_scan(tx, row.id, row.pdf)
        assert "waiting to be written" in queued_update(tx.connection, row.id).describe("en")
    assert len(notes_of(clerk, number)) == 2
    office.hub.start()
    wait_for(lambda: not clerk.rows(journal_updates))
    assert [note[1] for note in notes_of(clerk, number)] == [MONEY, MARKETS, BRIDGE]
    last = list(office.meeting(number).notes)[-1]
    assert clerk.rows(tasks)[-1].subject == f"meeting:{number}:{last}"
