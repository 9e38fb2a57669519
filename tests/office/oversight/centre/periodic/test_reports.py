"""A report keeps its figures, and goes out once on its day."""

import io
import re
from datetime import datetime, time, timedelta

import pytest
from msgspec.structs import replace
from openpyxl import load_workbook

from hub.auth.service import Door
from hub.clock import localtime
from hub.meeting.base import SECOND
from office.casework.feedback import answers, store
from office.kit.jobs import Job, Retry
from office.oversight.centre.periodic import paper, snapshot
from office.oversight.centre.periodic.mail import SEND, WATCH
from office.oversight.centre.periodic.tables import mails, reports
from office.oversight.centre.periods import Period
from office.oversight.centre.rules import Count
from office.papers.outgoing.tables import outgoing
from tests.hub.auth.hall import ADMIN
from tests.hub.web.guests import forms_of
from tests.office.casework.feedback.street import Street
from tests.office.kit.notices.helpers import ADDRESS, MailServer
from tests.office.secretariat import read_pdf

PATH = "/office/centre/reports"
PLAN = f"{PATH}/plan"


@pytest.fixture
def street(backoffice) -> Street:
    return Street(backoffice)


def run(street, kind, settings, day, hour: int = 8, **args) -> None:
    at = datetime.combine(day, time(hour), localtime(0).tzinfo)
    blank = {"id": 0, "owner": None, "done": 0, "progress": lambda *_: None}
    now = int(at.timestamp()) * SECOND
    args = kind.load_args(args)
    kind.run(Job(**blank, args=args, now=now, office=street.house.office, settings=settings))


@pytest.mark.slow
def test_a_report_stays_as_it_was_frozen(street):
    done, owed = street.routed(), street.routed()
    street.do(store.amend, owed, public=True)
    street.answer(done)
    street.do(answers.publish, done)
    period = Period.around(street.case(owed).first_due)
    street.pass_days(70)
    clerk = street.house.clerk
    clerk.follow(clerk.open(PLAN))
    sent = forms_of(clerk.page)[PLAN] | {"period": str(period), "comment": "Xin <b>giải trình\n=1"}
    for _ in range(2):
        answer = clerk.browser.post(f"{PATH}/new", data=sent, headers={"origin": clerk.origin})
        assert answer.headers["location"] == f"{PATH}/1"
    assert "chưa đổi từ lúc chốt" in clerk.open(f"{PATH}/1").text
    street.answer(owed)
    street.do(answers.publish, owed)
    page, [(code,)] = clerk.open(f"{PATH}/1").text, street.house.rows(reports, "code")
    assert "đã đổi từ lúc chốt" in page
    assert "&lt;b&gt;giải trình" in page
    printed = " ".join(read_pdf(clerk.open(f"{PATH}/1/file?kind=pdf").content).split())
    for said in ("có 2 việc đến hạn; 1 việc xong", "Sở Y tế: 1 việc", "Ổ gà <i>", code):
        assert said in printed
    book = load_workbook(io.BytesIO(clerk.open(f"{PATH}/1/file?kind=xlsx").content))
    assert [it.value for it in book["Tổng hợp"][4][2:8]] == [2, 1, 0, 0, 0, 1]
    signed_once(street, code)


def signed_once(street, code: str) -> None:
    clerk, page = street.house.clerk, "/office/papers/centre-report/1"
    assert code in clerk.open(PATH).text
    assert f'href="{page}"' in clerk.open(f"{PATH}/1").text
    sent = forms_of(clerk.open(page).text)[f"{page}/submit"]
    assert clerk.fill_in(f"{page}/submit", signer="").status_code == 400
    signer = re.search(r'<option value="([^"]+)', clerk.open(page).text)
    sent |= {"signer": signer[1] if signer else "Hoàng Đức Thịnh"}
    for _ in range(2):
        answer = clerk.browser.post(f"{page}/submit", data=sent, headers={"origin": clerk.origin})
        assert answer.is_redirect
    assert street.house.rows(outgoing, "state", "link") == [("signing", page)]
    assert f"{page}/submit" not in clerk.open(page).text
    assert code in " ".join(read_pdf(clerk.open("/office/signing/1/pdf").content).split())


@pytest.mark.both_databases
def test_the_report_goes_once_on_its_day_also_if_the_mail_server_was_away(street):
    clerk, day = street.house.clerk, Period.around(street.today).days[1] + timedelta(days=5)
    clerk.follow(clerk.open(PLAN))
    assert clerk.fill_in(PLAN, month="5").status_code == 400
    assert "không phải địa chỉ" in clerk.fill_in(PLAN, month="31", addresses="vp@").text
    clerk.fill_in(PLAN, month="5", addresses=f"<{ADDRESS.upper()}>; {ADDRESS}")
    assert ADDRESS in clerk.open(PATH).text
    street.pass_days((day - street.today).days)
    clerk = street.house.signed_in(ADMIN, Door.DESK)
    assert "Lập báo cáo tháng" in clerk.open("/office").text
    with MailServer() as smtp:
        run(street, WATCH, smtp.settings, day, hour=6)
        assert street.house.rows(mails, "address") == []
        for later in (0, 1):
            run(street, WATCH, smtp.settings, day + timedelta(days=later))
        with pytest.raises(Retry):
            run(street, SEND, smtp.settings, day, mail=1, address="")
        smtp.start()
        for _ in range(2):
            run(street, SEND, smtp.settings, day, mail=1, address="")
    assert "Lập báo cáo tháng" not in clerk.open("/office").text
    [mail] = smtp.mails
    endings = tuple(it.get_filename().rpartition(".")[2] for it in mail.iter_attachments())
    assert endings == paper.FORMATS
    assert street.house.rows(reports, "period") == [(str(Period.around(day).before),)]


# As release 6befadfa stored it, with the code 2147 9a27.
RELEASED = (
    '{"period":"2026-12","scope":"","named":"tháng 12/2026","year_before":"tháng 12/2025",'
    '"where":"","at":1799000000000000,"is_over":true,"head":{"council":"HĐND tỉnh Thử","mark":""},'
    '"comment":"","lines":[{"work":"feedback","count":[30,25,20,1,2,1,2,0],'
    '"year_before":[20,20,10,0,10,0,0,0],"backlog":4,"bodies":{"Sở A":[30,25,20,1,2,1,2,0]},'
    '"overdue":[{"code":"1","title":"Ổ gà","body":"Sở A","due":"2026-12-03","late":32}]},'
    '{"work":"tasks","count":[3,3,2,0,0,0,1,0],"year_before":[0,0,0,0,0,0,0,0],"backlog":0,'
    '"bodies":{"Sở A":[3,3,2,0,0,0,1,0]},"overdue":[]}]}'
)


@pytest.mark.slow
def test_a_released_report_keeps_its_code_and_its_words(street):
    with street.change() as tx:
        snapshot.keep(tx, snapshot.decode_report(RELEASED))
    assert street.house.rows(reports, "code", "frozen") == [("2147 9a27", RELEASED)]
    clerk = street.house.clerk
    printed = " ".join(read_pdf(clerk.open(f"{PATH}/1/file?kind=pdf").content).split())
    for said in (
        "Còn 3 việc quá hạn chưa xong. Tỷ lệ đúng hạn so với tháng 12/2025: phản ánh tăng 30,0",
        "Sở A: 2 phản ánh; Sở A: 1 nhiệm vụ.",
    ):
        assert said in printed
    assert "Nếu chưa ký, hãy lập bản mới" in clerk.open(f"{PATH}/1").text


def test_only_like_is_compared_with_like():
    def last_share_and_results(frozen: snapshot.FrozenReport) -> tuple[str, str]:
        _, results, table, *_ = paper.official_of(frozen).blocks
        return table.rows[-1][-1], results.text

    both_kinds = replace(snapshot.decode_report(RELEASED), edition=snapshot.EDITION)
    one_kind = replace(both_kinds, lines=both_kinds.lines[:1])
    assert last_share_and_results(both_kinds)[0] == "–"
    assert last_share_and_results(one_kind)[0] == "50,0\u00a0%"
    assert "so với" in last_share_and_results(one_kind)[1]
    assert "so với" not in last_share_and_results(replace(one_kind, is_over=False))[1]


def test_a_share_has_one_decimal_and_needs_twenty_cases():
    assert paper.share(Count(due=412, on_time=318)) == "77,2\u00a0%"
    assert paper.share(Count(due=19, on_time=19)) == "–"


def test_the_year_before_is_compared_by_the_printed_shares():
    now, before = Count(due=412, on_time=318), Count(due=30, on_time=20)
    assert paper.compared(now, before) == "tăng 10,5 điểm"
    assert paper.compared(before, now) == "giảm 10,5 điểm"
    assert paper.compared(now, Count(due=19)) == ""


@pytest.mark.slow
def test_nobody_owes_only_if_no_earlier_case_is_overdue_even_without_a_body(street):
    def report(period: Period) -> str:
        clerk = street.house.signed_in(ADMIN, Door.DESK)
        clerk.follow(clerk.open(PLAN))
        sent = forms_of(clerk.page)[PLAN] | {"period": str(period)}
        clerk.follow(clerk.browser.post(f"{PATH}/new", data=sent, headers={"origin": clerk.origin}))
        return clerk.text()

    period = Period.around(street.case(street.reported()).first_due)
    street.pass_days(70)
    assert "Không còn việc quá hạn nào" in report(period.before)
    assert "Không còn việc quá hạn nào" not in report(period.moved(1))
