"""A notice asks for another venue or opening, and the session and its letters follow its issue."""

from datetime import date

import pytest

from hub.auth.service import Door
from hub.meeting.sitting.session_changes import CorrectSession, CorrectSitting
from office.papers.outgoing import operations
from office.papers.paperwork.store import get_edition
from office.papers.paperwork.tables import journal_updates
from office.planning.convening.tables import issues
from office.text.official.texts import dated
from tests.hub.meeting.sentences import CLERK
from tests.office.oversight.proceedings.papers_helpers import wait_for
from tests.office.papers.paperwork.in_word import answer, edited, upload
from tests.office.planning.convening.views_helpers import NOTICE, OWN, opened, page
from tests.office.secretariat import ONE, read_pdf
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.members.council import enclosed, give_addresses, invitation_in, words_of
from tests.support.days import day_ahead

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]

PAPER = "/office/papers/convening/1"
OLD, NEW = "Số 1, Trầm Hương", "Nhà khách Hoa Sen"
OUTDATED = "đã thay đổi sau khi"


def spoken(days):
    return dated(date.fromisoformat(day_ahead(days)))


def ask(clerk, changes, path=PAPER, **values):
    upload(clerk, path, edited(clerk.browser.get(f"{path}/file?as=docx").content, changes))
    return answer(clerk, path, "ask", "record", **values)


def submit(clerk, path=PAPER):
    page(clerk, path)
    clerk.follow(clerk.fill_in(f"{path}/submit", other_signer="Lý Minh Đạt"))


def take_number(clerk, id):
    return clerk.send(f"/office/outgoing/{id}/do/number")


def file_scan(office, id):
    with papers_in(office.hub.data) as papers, papers.change() as tx:
        operations.issue_scan(tx, id, get_edition(tx.connection, id).pdf)


def issue(office, clerk, id, path=PAPER):
    submit(clerk, path)
    clerk.follow(take_number(clerk, id))
    file_scan(office, id)
    wait_for(lambda: not rows(office, journal_updates))


def rows(office, table):
    with office.tables() as engine, engine.connect() as connection:
        return connection.execute(table.select()).all()


def send(clerk):
    page(clerk, NOTICE)
    return clerk.send(NOTICE)


def set_venue(clerk, venue):
    page(clerk, f"{ONE}/details")
    clerk.follow(clerk.fill_in(f"{ONE}/details", venue=venue))


def timetable(office):
    return [(one.starts, one.ends) for one in office.meeting().sittings.values()]


def test_mail_calendar_page_and_attachment_follow_a_notice_and_its_correction(office, postbox):
    clerk = opened(office, **postbox.settings)
    delegate = office.visitor("A5", Door.SEAT)
    with papers_in(office.hub.data) as papers:
        give_addresses(papers.office, "A5")

    def check_letters(path, venue, former, hour, days):
        assert OUTDATED not in page(clerk, path) + page(clerk, NOTICE)
        signed = " ".join(read_pdf(clerk.browser.get(f"{path}/file").content, "-raw").split())
        clerk.follow(send(clerk))
        mail = postbox.take(1)["A5"]
        opening = f"{hour.replace(':', ' giờ ')} {spoken(days)}"
        letter, copy = mail.get_body().get_content(), words_of(enclosed(mail, ".docx"))
        for words in (signed, letter, copy, page(delegate, OWN)):
            assert (venue in words, former in words, opening in words) == (True, False, True)
        event = invitation_in(mail)
        assert (event["LOCATION"], event["DTSTART"]) == (venue, f"{day_ahead(days)[5:]} {hour}")

    before = office.meeting()
    assert ask(clerk, {OLD: NEW, "lúc 08 giờ 00": "lúc 07 giờ 30"}).status_code == 303
    copy = words_of(clerk.browser.get(f"{NOTICE}/file?person=A4").content)
    assert (OLD in copy, NEW in copy, "07 giờ 30" in copy) == (True, False, False)
    submit(clerk)
    assert send(clerk).status_code == 400
    assert "chỉ có hiệu lực khi ban hành" in clerk.refusal()
    assert NEW not in words_of(clerk.browser.get(f"{NOTICE}/file?person=A4").content)
    page(clerk, PAPER)
    clerk.follow(clerk.send(f"{PAPER}/take-back", seen="1"))
    assert (office.meeting(), rows(office, journal_updates)) == (before, [])

    issue(office, clerk, 2)
    day = day_ahead(25)
    assert timetable(office) == [(f"{day}T07:30", f"{day}T11:30"), (f"{day}T14:00", f"{day}T17:00")]
    check_letters(PAPER, NEW, OLD, "07:30", 25)

    page(clerk, PAPER)
    correction = clerk.follow(clerk.send(f"{PAPER}/correct"))
    changes = {NEW: "Hội trường Lớn", f"30 {spoken(25)}": f"30 {spoken(27)}"}
    assert ask(clerk, changes, correction).status_code == 303
    assert office.meeting().session.venue == NEW
    issue(office, clerk, 3, correction)
    day = day_ahead(27)
    assert timetable(office) == [(f"{day}T07:30", f"{day}T11:30"), (f"{day}T14:00", f"{day}T17:00")]
    check_letters(correction, "Hội trường Lớn", NEW, "07:30", 27)


def test_a_venue_that_was_changed_meanwhile_stops_the_number_and_the_letters(office):
    clerk = opened(office)
    ask(clerk, {OLD: NEW})
    submit(clerk)
    set_venue(clerk, "Hội trường Lớn")
    page(clerk, PAPER)
    assert take_number(clerk, 1).status_code == 400
    assert "hồ sơ vừa đổi khác đi" in clerk.text()
    set_venue(clerk, OLD)
    page(clerk, PAPER)
    clerk.follow(take_number(clerk, 1))
    set_venue(clerk, "Hội trường Lớn")  # while the scan is awaited
    assert send(clerk).status_code == 400
    file_scan(office, 1)
    wait_for(lambda: rows(office, journal_updates)[0].refusal)
    assert office.meeting().session.venue == "Hội trường Lớn"

    def check_pages(words):
        for path in (PAPER, NOTICE, "/office"):
            assert words in page(clerk, path), path
        assert send(clerk).status_code == 400
        assert words in clerk.refusal()
        assert rows(office, issues) == []

    check_pages("Trước đó đã có người sửa hồ sơ khác đi")
    with office.tables() as engine, engine.begin() as connection:  # as before the hub's first try
        connection.execute(journal_updates.update().values(refusal=""))
    check_pages("đang chờ ghi vào hồ sơ")
    set_venue(clerk, OLD)
    wait_for(lambda: not rows(office, journal_updates))
    assert office.meeting().session.venue == NEW
    assert send(clerk).status_code == 303


def test_the_sessions_own_days_and_its_sittings_names_move_with_the_opening(office):
    first, second, third = (date.fromisoformat(day_ahead(days)) for days in (25, 26, 27))
    afternoon = {"title": f"Chiều {second:%d/%m}", "starts": f"{second}T14:00", "ends": str(second)}
    clerk = opened(
        office,
        (CLERK, CorrectSession(details={"starts": str(first), "ends": str(second)})),
        (CLERK, CorrectSitting(sitting="B2", details=afternoon)),
    )
    assert ask(clerk, {f"00 {spoken(25)}": f"00 {spoken(26)}"}).status_code == 303
    issue(office, clerk, 1)
    meeting = office.meeting()
    assert (meeting.session.starts, meeting.session.ends) == (str(second), str(third))
    assert timetable(office) == [
        (f"{second}T08:00", f"{second}T11:30"),
        (f"{third}T14:00", str(third)),
    ]
    assert meeting.sittings["B2"].title == f"Chiều {third:%d/%m}"
    words = page(clerk, PAPER)
    assert (f"bế mạc {spoken(27)}" in words, OUTDATED in words) == (True, False)


def test_values_that_the_session_cannot_take_are_refused_at_once(office):
    clerk = opened(office)
    ask(clerk, {"lúc 08 giờ 00": "lúc 12 giờ 00"})
    assert "kết thúc" in clerk.refusal().lower()
    answer(clerk, PAPER, "ask", hour="15:00")
    assert "một buổi họp khác sẽ diễn ra trước" in clerk.refusal()
    answer(clerk, PAPER, "ask", hour="08:00", day=f"{date.fromisoformat(day_ahead(-3)):%d/%m/%Y}")
    assert "không thể trước ngày ký" in clerk.refusal()


def test_a_notice_that_is_never_submitted_goes_out_only_with_the_sessions_venue(office):
    clerk = opened(office)
    page(clerk, NOTICE)
    shown_before = clerk.page
    ask(clerk, {OLD: NEW})
    for action in (NOTICE, f"{NOTICE}/number"):
        clerk.page = shown_before
        assert clerk.send(action).status_code == 400
        assert "chỉ có hiệu lực khi ban hành" in clerk.refusal()
    page(clerk, PAPER)
    clerk.follow(clerk.send(f"{PAPER}/settle", withdraw="venue"))
    content = clerk.browser.get(f"{PAPER}/file?as=docx").content
    upload(clerk, PAPER, edited(content, {OLD: NEW}))  # and the question is left open
    page(clerk, NOTICE)
    clerk.follow(clerk.send(f"{NOTICE}/number"))
    clerk.follow(take_number(clerk, 1))
    assert send(clerk).status_code == 303
    assert NEW not in str(rows(office, issues)[0].summons)
    assert office.meeting().session.venue == OLD


def test_a_signed_notice_is_not_sent_once_the_session_has_another_venue(office):
    clerk = opened(office)
    issue(office, clerk, 1)
    set_venue(clerk, NEW)
    send(clerk)
    assert "ghi địa điểm hoặc thời gian khác" in clerk.refusal()
    assert rows(office, issues) == []
