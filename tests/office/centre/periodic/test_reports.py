"""A report keeps its figures, and goes out once on its day."""

import io
from datetime import datetime, time, timedelta

import pytest
from openpyxl import load_workbook

from hub.clock import hall_time
from hub.meeting.base import SECOND
from office.centre.periodic import paper
from office.centre.periodic.sending import SEND, WATCH
from office.centre.periodic.tables import mails, reports
from office.centre.periods import Period
from office.centre.rules import Count
from office.feedback import resolving
from office.kit.jobs import Job, Retry
from tests.hub.web.guests import forms_of
from tests.office.feedback.street import Street
from tests.office.kit.notices.test_mail import ADDRESS, MailServer
from tests.office.secretariat import read_pdf

PATH = "/office/centre/reports"
PLAN = f"{PATH}/plan"


@pytest.fixture
def street(backoffice) -> Street:
    return Street(backoffice)


def run(street, kind, settings, day, hour: int = 8, **args) -> None:
    at = datetime.combine(day, time(hour), hall_time(0).tzinfo)
    blank = {"id": 0, "owner": None, "done": 0, "progress": lambda *_: None}
    now = int(at.timestamp()) * SECOND
    kind.run(Job(**blank, args=args, now=now, office=street.house.office, settings=settings))


def test_a_report_stays_as_it_was_frozen(street):
    done, owed = street.routed(), street.routed()
    street.answer(done)
    street.do(resolving.publish, done)
    period = Period.around(street.case(owed)["first_due"])
    street.pass_days(70)
    clerk = street.house.clerk
    clerk.open(PLAN)
    sent = forms_of(clerk.page)[PLAN] | {"period": str(period), "comment": "Xin <b>giải trình\n=1"}
    for _ in range(2):
        answer = clerk.browser.post(f"{PATH}/new", data=sent, headers={"origin": clerk.origin})
        assert answer.headers["location"] == f"{PATH}/1"
    assert "chưa đổi từ lúc chốt" in clerk.open(f"{PATH}/1").text
    street.answer(owed)
    street.do(resolving.publish, owed)
    page, [(code,)] = clerk.open(f"{PATH}/1").text, street.house.rows(reports, "code")
    assert "đã đổi từ lúc chốt" in page
    assert "&lt;b&gt;giải trình" in page
    printed = " ".join(read_pdf(clerk.open(f"{PATH}/1/file?kind=pdf").content).split())
    for said in ("có 2 việc đến hạn; 1 việc xong", "Sở Y tế: 1 phản ánh", "Ổ gà <i>", code):
        assert said in printed
    book = load_workbook(io.BytesIO(clerk.open(f"{PATH}/1/file?kind=xlsx").content))
    assert [it.value for it in book["Tổng hợp"][4][2:8]] == [2, 1, 0, 0, 0, 1]
    assert code in clerk.open(PATH).text


def test_the_report_goes_once_on_its_day_also_if_the_mail_server_was_away(street):
    clerk, day = street.house.clerk, Period.around(street.today).days[1] + timedelta(days=5)
    clerk.open(PLAN)
    assert clerk.fill_in(PLAN, month="5").status_code == 400
    assert "không phải địa chỉ" in clerk.fill_in(PLAN, month="31", addresses="vp@").text
    clerk.fill_in(PLAN, month="5", addresses=f"<{ADDRESS.upper()}>; {ADDRESS}")
    assert ADDRESS in clerk.open(PATH).text
    with MailServer() as smtp:
        run(street, WATCH, smtp.settings, day, hour=6)
        assert street.house.rows(mails, "address") == []
        for later in (0, 1):
            run(street, WATCH, smtp.settings, day + timedelta(days=later))
        with pytest.raises(Retry):
            run(street, SEND, smtp.settings, day, mail=1)
        smtp.start()
        for _ in range(2):
            run(street, SEND, smtp.settings, day, mail=1)
    [mail] = smtp.mails
    assert [it.get_filename().rpartition(".")[2] for it in mail.iter_attachments()] == [
        *paper.FORMATS
    ]
    assert street.house.rows(reports, "period") == [(str(Period.around(street.today)),)]


def test_a_share_has_one_decimal_and_needs_twenty_cases():
    assert paper.share(Count(due=412, on_time=318)) == "77,2\u00a0%"
    assert paper.share(Count(due=19, on_time=19)) == "–"
