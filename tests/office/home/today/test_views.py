"""The first page says what is true of the house just now, to those who can act on it."""

import re
from datetime import timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import update
from sqlalchemy.exc import SQLAlchemyError

from db.accounts import device
from hub.clock import localtime
from hub.meeting.state.meeting import Session, Sitting
from tests.hub.meeting.sentences import plan
from tests.office.casework.feedback.street import Street
from tests.office.secretariat import ONE, Secretariat, Visitor
from tests.office.sessions.session.paper.sheet_counts_helpers import chosen


def gold(visitor: Visitor) -> str:
    """Return where the one gold key of the first page leads."""
    visitor.open("/office")
    [path] = re.findall(r'class="key gold" href="([^"]*)"', visitor.page)
    return path


def test_open_steps_are_due_before_the_opening_and_go_when_done(office: Secretariat) -> None:
    day = (localtime(office.hub.clock.now()) + timedelta(days=9)).date().isoformat()
    sittings = tuple(Sitting(id=id, title=id, starts=day, ends=day) for id in ("B1", "B2"))
    office.opens(plan(session=Session(name="Kỳ họp", starts=day, ends=day), sittings=sittings))
    clerk, technician = office.visitor("C1"), office.visitor("T1")
    assert (gold(clerk), gold(technician)) == (f"{ONE}/seats", "/office/devices#displays")
    assert "Enter the venue" not in technician.text()
    assert re.search("[89] days to go.*Most urgent.*Enter the venue.*sitting: B2", clerk.text())
    assert "/office" not in clerk.browser.get("/office/counts").json()  # nothing is due yet
    clerk.open(f"{ONE}/details")
    clerk.follow(clerk.fill_in(f"{ONE}/details", venue="Hội trường", reason="Bổ sung"))
    clerk.open("/office")
    assert "Enter the venue" not in clerk.text()


@pytest.mark.slow
def test_what_holds_up_the_hall_comes_first(office: Secretariat) -> None:
    office.opens(None, *chosen()[:5])  # the clerk has entered a show of hands
    clerk, secretary, admin = map(office.visitor, ("C1", "S1", "admin"))
    assert gold(secretary) == f"{ONE}/counts"
    clerk.open(ONE)  # the council sits, so no page urges preparation
    assert re.findall(r'class="key gold" href="([^"]*)"', clerk.page) == ["/desk?session=1"]
    clerk.open("/office")
    assert not re.search("Seat the delegates|Print sign-in cards|Hall displays", clerk.text())
    assert re.search("Waiting for others.*Confirm the count of a vote Ban kiểm", clerk.text())
    admin.open("/sign-in/desk")  # now the house knows a device
    with office.hub.engine.begin() as connection:
        connection.execute(update(device).values(locked_until=2 * office.hub.clock.now()))
    assert gold(admin) == "/office/devices"
    assert "Ban kiểm phiếu" not in admin.page


def test_nothing_to_do_is_not_said_beside_work_or_a_failure(backoffice, monkeypatch) -> None:
    street, nothing = Street(backoffice), "Không có việc nào cần làm"
    official = street.official()
    assert nothing in official.open("/office").text

    def fail(_request):
        raise SQLAlchemyError

    with monkeypatch.context() as patch:
        patch.setattr(
            "office.home.today.views.active_slices", lambda: [SimpleNamespace(today=fail)]
        )
        assert nothing not in official.open("/office").text
        assert 'role="alert"' in official.page
    street.give(days=90)
    assert nothing not in official.open("/office").text
