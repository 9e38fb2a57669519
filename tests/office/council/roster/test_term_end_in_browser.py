"""The term's hand-over in a browser, with a question that only a session's journal holds."""

from datetime import date

import pytest

from hub.auth import accounts
from hub.auth.service import Door
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.questions import AskInWriting
from hub.meeting.questioning.written_answers import DeferAnswer
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting
from office.council.roster.operations import begin_term, save_list
from office.council.roster.rules import Delegate
from office.kit.changes import change
from office.oversight.written_questions.tables import questions
from tests.office.sessions.members.council import BY, SIX, council
from tests.support.browsing import faults
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def test_a_sessions_question_gets_a_new_recipient(office, chromium):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens(
        council(day_ahead(0)),
        ("C1", ListOfficeHolder(person="A3", office="Giám đốc", body="Sở Y tế")),
        *((person, CheckIn(sitting="B1")) for person in sorted(SIX)),
        ("A1", OpenSitting(sitting="B1")),
        ("A5", AskInWriting(to="A3", topic="Phí chợ", text="Vì sao tăng phí?")),
        ("A1", lambda meeting: DeferAnswer(question=next(iter(meeting.questioning.questions)))),
        ("A1", CloseSitting(sitting="B1")),
    )
    since, first_day = date(2021, 7, 1), date.fromisoformat(day_ahead(0))
    old = [Delegate(person=id, name=f"Nguyễn Văn {id}") for id in sorted(SIX)]
    with office.tables() as engine, change(engine, BY, office.hub.clock.now()) as tx:
        save_list(tx, begin_term(tx, "I", "", since), since, old)
        save_list(tx, begin_term(tx, "II", "", first_day), first_day, old[1:4])
    url, cookies = office.hub.url, office.hub.cookies("C1", Door.DESK)
    with chromium.new_context(base_url=url) as context:
        context.set_default_timeout(PATIENCE_MS)
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        page = context.new_page()
        page.goto("/office/roster")
        page.get_by_role("link", name="Xem bàn giao").click()
        page.get_by_label("Phí chợ").select_option("to:A4")
        assert "quyền điều hành" in page.inner_text("#holder-A1")
        assert not faults(page)
        page.get_by_role("button", name="Bàn giao và lưu").click()
        page.get_by_text("Đã lưu.").wait_for()
        assert "Phí chợ" not in page.inner_text("#leaving")
    with office.tables() as engine, engine.connect() as connection:
        row = connection.execute(questions.select()).one()
    assert (row.person, row.recipient, row.session) == ("A5", "A4", 1)
    assert not accounts.find(office.hub.doors, "A5").closed
