"""What the job counts in a journal, and what it leaves out."""

from hub.app.operations import create_session
from hub.meeting.base import SECOND, CommandContext
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.speaking.registration import OpenRegistration
from nghitruong.demo.office.tasks import count_indicators
from office.casework.tasks.kpi.tables import sessions
from office.kit.changes import change
from office.sessions.documents.operations import mark_paper_item
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import ADMIN
from tests.office.casework.tasks.sitting import session
from tests.office.oversight.ledger.hall import NOW

MINUTES = {OpenRegistration: 30, CloseSitting: 70}


def hold(engine, *, ended: bool = True):
    """Thirty minutes of questioning, and seventy on the draft."""
    plan, script = session()
    script = [it for it in script if "Privacy" not in type(it[1]).__name__]

    def tell(ask):
        now, meeting = NOW, ask(CommandContext(ADMIN, NOW), PlanSession(plan=plan))
        for who, told in script if ended else script[:-1]:
            now += MINUTES.get(type(told), 0) * 60 * SECOND
            meeting = ask(CommandContext(who, now), told(meeting) if callable(told) else told)

    return create_session(engine, tell)


def count(backoffice) -> None:
    count_indicators(backoffice.site)
    backoffice.work()


def test_a_session_is_counted_after_a_sitting_and_again_without_a_secret(backoffice):
    held = hold(backoffice.doors.engine)
    hold(backoffice.doors.engine, ended=False)
    count(backoffice)
    first = {"discussion": [30, 100], "evoting": [1, 1], "questioning": [1, 1]}
    first |= {"attendance": [5, 5], "spoke": [2, 5], "answered": [2, 2], "adopted": [1, 1]}
    assert backoffice.rows(sessions, "id", "counts") == [(1, first)]
    clerk = backoffice.clerk
    clerk.open("/office/kpi?period=2026-4")
    assert "30,00 % 30 / 100 phút họp Chưa đạt Mục tiêu ≥ 40 %" in clerk.text()
    clerk.open("/office/kpi/discussion?period=2026")
    assert "Kỳ họp thứ 31 Chưa bế mạc 30 100" in clerk.text()
    clerk.open("/office/kpi/discussion?period=2026-3")
    assert "Kỳ họp thứ 31" not in clerk.text()
    with change(backoffice.office, THE_HUB, NOW) as tx:
        mark_paper_item(tx, 1, held.meeting, "q")
    count(backoffice)
    ((again,),) = backoffice.rows(sessions, "counts")
    assert [again[it] for it in ("discussion", "spoke", "answered")] == [[0, 70], [0, 5], [0, 0]]
