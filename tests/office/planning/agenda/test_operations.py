"""An agenda survives repeated and broken requests, and its numbers follow the convening notice."""

from unittest.mock import patch

import pytest

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.agenda.agenda import ReopenItem
from hub.meeting.agenda.programme import DropItem
from hub.meeting.base import CommandContext
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.session_changes import CorrectSession, DeleteSession
from hub.meeting.state.meeting import Item
from hub.meeting.votes.vote_start import PrepareVote
from office.planning.agenda.links import placements
from office.planning.agenda.operations import Agenda, Matter
from office.planning.convening.queries import draft_of
from office.sessions.documents.operations import mark_paper_item
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.oversight.draft_board.council import Council

pytestmark = pytest.mark.slow

FEES, LAND, ROADS = (Matter(f"gift:{n}", title) for n, title in enumerate(("Phí", "Đất", "Đường")))
REPORT = Matter("gift:9", "Báo cáo", ItemKind.REPORT, before=(ItemKind.QUESTIONING,))


class Session:
    """A coming session with questioning and a closing."""

    def __init__(self, house):
        self.council, self.house = Council(house), house
        asking = Item(id="q", title="Chất vấn", kind=ItemKind.QUESTIONING)
        self.number = self.council.plan_session("Kỳ họp thứ 9", "2027-05-05", asking)
        clerk = CommandContext(CLERK, house.now, standing=frozenset({Role.CLERK}))
        self.agenda = Agenda(house.site, self.number, clerk)
        self.path = f"/office/sessions/{self.number}"

    @property
    def meeting(self):
        return self.council.sessions.meeting(self.number)

    def tell(self, command, who=CLERK):
        self.council.tell(self.number, command, who)

    def titles(self):
        """Return a title for every number, a dropped item's too."""
        return [self.meeting.items[key].title for key in self.meeting.agenda]

    def notice(self):
        with self.house.office.connect() as connection:
            summons = draft_of(
                connection, self.number, self.meeting, localtime(self.house.now).date(), "vi"
            )
        return [(line.number, line.title) for line in summons.lines]

    def send_notice(self):
        self.tell(CorrectSession(details={"venue": "Hội trường"}))
        page = f"{self.path}/convening"
        self.council.send(f"{page}/details", number="9/GTT", place="Vinh", signer="Lê Văn A")
        self.council.send(page)


@pytest.fixture
def session(backoffice):
    return Session(backoffice)


def test_a_request_that_broke_off_after_the_hubs_command_is_finished_by_the_next(session):
    with (
        patch("office.planning.agenda.operations.save_link", side_effect=SystemExit),
        pytest.raises(SystemExit),
    ):
        session.agenda.place(FEES)
    assert placements(session.house.site, [FEES.subject]) == []
    item = session.agenda.place(FEES._replace(title="Phí chợ"))
    assert [one.item for one in placements(session.house.site, [FEES.subject])] == [item]
    assert session.titles() == ["Chất vấn", "Phí", "Bế mạc"]


def test_two_requests_at_the_same_moment_add_one_item(session):
    sessions, ask = session.council.sessions, session.council.sessions.ask

    def overtaken(*arguments):
        sessions.ask = ask
        session.agenda.place(FEES)
        ask(*arguments)

    sessions.ask = overtaken
    assert session.agenda.place(FEES).title == "Phí"
    assert session.titles() == ["Chất vấn", "Phí", "Bế mạc"]


def test_two_subjects_with_one_title_have_an_item_each(session):
    session.agenda.place(FEES)
    second = session.agenda.place(LAND._replace(title=FEES.title))
    session.agenda.remove(FEES.subject, "")
    assert session.meeting.agenda == ("q", second.id, "end")


def test_a_link_follows_the_desk_and_ends_with_its_session(session):
    def is_placed():
        return bool(placements(session.house.site, [FEES.subject]))

    item = session.agenda.place(FEES)
    session.tell(DropItem(item=item.id))
    assert not is_placed()
    session.tell(ReopenItem(item=item.id, reason="Nhầm"), CHAIR)
    assert is_placed()
    session.council.tell(session.number, DeleteSession(person=CLERK))
    assert not is_placed()


def test_an_opened_session_changes_only_at_its_desk(session):
    session.agenda.place(FEES)
    session.tell(OpenSitting(sitting="B1"), CHAIR)
    with pytest.raises(UserError, match="changed_meanwhile"):
        session.agenda.remove(FEES.subject, "Hoãn")
    with pytest.raises(UserError, match=r"agenda\.begun"):
        session.agenda.place(LAND)
    assert session.agenda.place(LAND._replace(fits=lambda item: item.id == "q")).id == "q"
    assert session.agenda.place(ROADS._replace(reason="Gấp")).reason == "Gấp"


def test_items_are_renumbered_until_the_notice_is_sent(session):
    _, land, _ = (session.agenda.place(matter) for matter in (FEES, LAND, ROADS))
    session.agenda.remove(FEES.subject, "Hoãn")
    assert session.titles() == ["Chất vấn", "Đất", "Đường", "Bế mạc"]
    session.tell(DropItem(item=land.id))
    sent = [(1, "Chất vấn"), (2, "Đường"), (3, "Bế mạc")]
    assert session.notice() == sent
    assert "3 nội dung" in session.council.said(session.path)
    assert "4 nội dung" not in session.council.said(session.path)

    session.send_notice()
    assert list(enumerate(session.titles(), 1)) == session.notice() == sent
    session.agenda.remove(ROADS.subject, "Hoãn")
    session.agenda.place(REPORT)
    assert session.notice() == [(1, "Chất vấn"), (3, "Báo cáo"), (4, "Bế mạc")]


def test_a_dropped_item_keeps_its_number_if_it_is_secret_or_has_a_vote(session):
    fees, land, _ = (session.agenda.place(matter) for matter in (FEES, LAND, ROADS))
    session.tell(PrepareVote(title="Thông qua", item=fees.id))
    with session.council.change() as tx:
        mark_paper_item(tx, session.number, session.meeting, land.id)
    for matter in (FEES, LAND, ROADS):
        session.agenda.remove(matter.subject, "Hoãn")
    assert session.titles() == ["Chất vấn", "Phí", "Đất", "Bế mạc"]
