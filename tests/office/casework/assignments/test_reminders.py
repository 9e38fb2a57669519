"""Reminders of all kinds: their days, their one mail, and their escalation."""

import pytest

from db.engine import write
from hub.errors import UserError
from office.casework.assignments import mail
from office.casework.feedback import answers, dispatch, store
from office.casework.petitions.answering.tables import reminded as petition_marks
from office.casework.tasks.reminders.tables import mails as task_mails
from office.casework.tasks.reminders.tables import reminded as task_marks
from office.council.units.addresses import remember_address
from office.kit.notices.tables import mailbox, notice
from office.kit.rights.bodies import Body
from office.kit.rights.tables import post
from tests.hub.auth.hall import CLERK, SON
from tests.office.casework.assignments.council import Council, links_in
from tests.office.casework.tasks.workshop import DAY
from tests.office.council.deadlines.working_days import work_every_day
from tests.office.kit.notices.helpers import ADDRESS, MailServer

POWER = Body("Công ty Điện lực")
# For a deadline on day 20.
DAYS = {"petition": [15, 19, 21, 27], "task": [5, 13, 17, 21, 27, 35], "feedback": [18, 20, 21, 27]}


@pytest.fixture
def council(council):
    work_every_day(council.house.office, council.today)
    return council


@pytest.fixture
def smtp(council):
    with council.change() as tx:
        remember_address(tx, POWER.body, ADDRESS)
    with MailServer() as server:
        server.start()
        yield server


def reminded_on(council, *days: int) -> list[int]:
    """Run the job on these days, and return the day of each notice to the official."""
    result = []
    for day in days:
        before = len(council.notices(SON))
        council.run(day)
        result += [day] * (len(council.notices(SON)) - before)
    return result


@pytest.mark.slow
@pytest.mark.parametrize("kind", DAYS)
def test_a_clock_that_leapt_a_year_loses_no_reminder(council, kind):
    getattr(council, kind)(20)
    assert reminded_on(council, 400, *range(37)) == [400, *DAYS[kind]]


@pytest.mark.slow
@pytest.mark.parametrize("kind", DAYS)
def test_downtime_and_a_clock_that_is_set_back_double_nothing(council, kind):
    getattr(council, kind)(20)
    first = DAYS[kind][0]
    assert reminded_on(council, first, 24, 24, 23, 21, first, -900, 24, 27) == [first, 24, 27]


def test_days_off_move_reminders_and_use_none_up(backoffice):
    council = Council(backoffice)
    council.task(20)  # a Sunday
    saturdays_and_sundays = 5, 6, 12, 13, 26, 27
    assert reminded_on(council, *saturdays_and_sundays) == []
    assert reminded_on(council, 17, 20, 21, 27, 28) == [17, 21, 28]


@pytest.mark.slow
def test_a_clock_some_days_ahead_sends_each_step_once(council):
    council.petition(20)
    assert reminded_on(council, 22, *range(14, 29)) == [22, 15, 19, 27]
    assert council.house.rows(petition_marks, "step") == [(1,), (-5,), (-1,), (7,)]


def test_marks_of_the_last_release_are_honoured(council):
    petition = council.petition(20)
    task = council.task(20)
    mark = {"due": council.today + 20 * DAY, "step": 1}
    dated = mark | {"day": council.today + 21 * DAY, "body": "Sở Y tế", "reached": True}
    with write(council.house.office) as connection:
        connection.execute(petition_marks.insert().values(petition=petition, **mark))
        connection.execute(task_marks.insert().values(task=task, **dated))
    assert reminded_on(council, 21, 22, 27) == [27, 27]


@pytest.mark.slow
def test_the_last_releases_job_sends_its_waiting_mail_once(council, smtp):
    council.task(90, POWER)
    facts = {"code": "NV-0001", "title": "Thay cột", "day": f"{council.today + 90 * DAY:%d/%m/%Y}"}
    row = {"link": 1, "key": "reminders.notice_by_hand", "facts": facts, "next_at": 0}
    with write(council.house.office) as connection:
        connection.execute(task_mails.insert().values(**row, at=council.house.now))
    for name in ("reminders.reminding", "assignments.reminding"):
        council.run(1, 7, name, smtp)
        assert len(smtp.mails) == 1
    assert "Đề nghị báo cáo NV-0001" in smtp.mails[0].get_content()


def test_feedback_is_not_reminded_while_its_clock_is_stopped(council):
    case = council.feedback(20)
    council.do(dispatch.ask, case, "Ở đâu?")
    council.answer(council.feedback(20), proof=False)
    assert reminded_on(council, 18, 20, 27) == []
    council.do(dispatch.resume, case, "")
    due = (council.case(case).due - council.today).days
    assert reminded_on(council, due - 3, due - 2, due - 1, due) == [due - 2, due]


@pytest.mark.slow
def test_an_address_gets_one_mail_for_all_kinds(council, smtp):
    council.petition(6, POWER)
    council.task(4, POWER)
    council.feedback(3, POWER)
    stopped = council.feedback(3, POWER)
    council.run(1, 0, smtp=smtp)
    assert smtp.mails == []
    council.do(dispatch.ask, stopped, "Ở đâu?")
    for day, hour in ((1, 7), (1, 8), (0, 7), (1, 7), (2, 7)):
        council.run(day, hour, smtp=smtp)
    (message,) = smtp.mails
    assert (message["To"], message["Subject"]) == (ADDRESS, "Nhắc hạn 3 việc cần làm")
    assert f"Đến hạn {council.today + 3 * DAY:%d/%m/%Y} · Phản ánh" in message.get_content()
    links = links_in(message.get_content())
    for link, title in zip(links, ("Ổ gà", "Thay cột", "Sửa cầu."), strict=True):
        assert title in council.house.guest().open(link).text


@pytest.mark.slow
def test_reminders_that_do_not_fit_go_in_a_further_mail(council, smtp, monkeypatch):
    monkeypatch.setattr(mail, "MAX_PARAGRAPHS", 2)
    council.petition(6, POWER)
    council.task(4, POWER)
    council.feedback(3, POWER)
    for hour in (0, 7):
        council.run(1, hour, smtp=smtp)
    assert [len(links_in(message.get_content())) for message in smtp.mails] == [2, 1]


@pytest.mark.slow
def test_an_account_gets_one_mail_for_all_kinds(council, smtp):
    council.petition(6)
    council.task(4)
    council.feedback(3)
    with council.change() as tx:
        tx.insert(mailbox, person=SON, address=ADDRESS, language="vi", muted="")
    council.run(1)
    (at,) = {at for (at,) in council.house.rows(notice, "mail_at") if at}
    council.run(1, 7, "notices.mail", smtp, person=SON, at=at)
    (message,) = smtp.mails
    for path in ("/office/answers/1", "/office/work/1", "/office/cases/1"):
        assert path in message.get_content()


def test_a_reminder_recorded_after_the_mornings_mail_leaves_that_day(council, smtp):
    council.petition(6, POWER)
    council.task(4, POWER)
    council.feedback(3, POWER)
    council.run(1, 7, smtp=smtp)
    assert [message["Subject"] for message in smtp.mails] == ["Nhắc hạn 3 việc cần làm"]


@pytest.mark.parametrize("hour", [7, 23])
def test_late_reminders_and_escalations_to_accounts_leave_at_once(council, hour):
    council.task(12)
    with council.change() as tx:
        for person in (SON, CLERK):
            tx.insert(mailbox, person=person, address=ADDRESS, language="vi", muted="")
    council.run(27, hour)
    rows = council.house.rows(notice, "key", "at", "mail_at")
    assert [(key, mail_at - at) for key, at, mail_at in rows if mail_at] == [
        ("reminders.notice_late", 0),
        ("assignments.notice_escalated", 0),
    ]


def test_the_last_reminder_escalates_to_the_head_and_the_assigner(council):
    council.petition(20)
    council.task(12)
    council.do(store.amend, council.feedback(20), person=SON)
    with council.change() as tx:
        head = {"person": "giamdoc", "rank": "head", "title": "", "first_day": council.today}
        tx.insert(post, unit=council.health.unit, **head)
    council.run(26)
    assert "escalated" not in council.notices(CLERK)
    reminded_on(council, 27, 28)
    rows = council.house.rows(notice, "key", "person", "link")
    assert sorted(
        (link, person) for key, person, link in rows if key == "assignments.notice_escalated"
    ) == [
        ("/office/cases/1", "giamdoc"),
        ("/office/feedback/1", CLERK),
        ("/office/petitions/1", CLERK),
        ("/office/tasks/1", CLERK),
    ]


def test_feedback_has_one_request_for_more_time_at_once(council):
    case = council.feedback(5)
    council.do(answers.ask_extension, case, council.today + 9 * DAY, "Mưa")
    with pytest.raises(UserError, match="asked_already"):
        council.do(answers.ask_extension, case, council.today + 30 * DAY, "Bão")
    council.do(answers.decide_extension, case, granted=True)
    assert council.case(case).first_due == council.today + 5 * DAY
    assert reminded_on(council, 3, 5, 7) == [7]
