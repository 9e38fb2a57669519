"""A release's agenda items get their links once, and every kind of subject then keeps its own."""

import re
from urllib.parse import urljoin

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem, DropItem, MoveItem
from hub.meeting.base import CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.session import PlanSession
from office.kit.fingerprints import new_form_id
from office.oversight.proceedings.agenda import AgendaUpdater
from office.planning.agenda.links import placements
from office.planning.agenda.operations import Agenda, Matter
from office.planning.agenda.tables import links
from office.sessions.meetings.operations import update_meeting
from office.sessions.session.agenda import agenda_items
from office.sessions.session.membership.plans import plan_of_meeting
from tests.releases.papers_helpers import council_at, manifest
from tests.releases.serving import CLERK, served
from tests.releases.writing.agenda import buttons
from tests.releases.writing.sessions import COMING, STANDING

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]

SUBJECTS = {
    "proceedings": "conclusion:NV-0036",
    "draft_board/decision": "draft-decision:5",
    "written_questions/objection": "question-objection:2",
    "legal_review/proposed": "legal-finding:2",
    "draft_board": "draft:4",
    "questioning_plan": "questioning-resolution:10",
    "ledger": "follow-up:10",
    "minutes": "minutes:8",
    "supervision/programme": "programme:2028-council-0",
    "supervision/changes": "programme:2027-council-1",
    "legal_review/standing": "legal-finding:2",
    "legal_review/council": "legal-submission:2",
    "written_questions/session": "question-session:3",
    "written_questions/meeting": "question-meeting:4",
}
NEW_MEETING = "/office/meetings/new?body=standing%3A23"
RENAMED = "Tên do thư ký đặt"


@pytest.fixture(scope="module")
def office(tmp_path_factory, bundled):
    with council_at("draft", tmp_path_factory.mktemp("released")) as office:
        yield office


def sender(office):
    return CommandContext(CLERK, office.now, standing=frozenset({Role.CLERK}))


def tell(office, session, command):
    office.app.site.sessions.ask(session, sender(office), [(new_form_id(), command)])


def places(office, subject):
    return [(one.session, one.item.id) for one in placements(office.app.site, [subject])]


def stored_links(office):
    with office.office.connect() as connection:
        return set(connection.execute(select(*links.c["subject", "session", "item"])))


def test_titles_are_matched_at_the_first_start_only(tmp_path, bundled):
    entries = manifest()["items"]
    expected = {(SUBJECTS[one["kind"]], one["session"], one["item"]) for one in entries}
    with council_at("draft", tmp_path) as office:
        first = stored_links(office)
        assert expected <= first
        assert {subject.partition(":")[0] for subject, _, _ in first - expected} <= {
            "draft",
            "conclusion",
        }
        tell(office, COMING, InsertItem(title="Chất vấn của đại biểu (CV-0001)"))
        # An item that 0.3.0 inserted no longer keeps a body's meeting from being changed.
        update_meeting(office.app.site, CLERK, STANDING, venue="Phòng 2")
        data = office.settings.data_dir
    with served(data, manifest()["now"] + 60_000_000) as office:
        assert stored_links(office) == first


def placer(office, kind, session):
    """Return a function that does what puts this kind on an agenda, as often as it is called."""
    if kind == "proceedings":
        return AgendaUpdater(office.app.site).poll
    if kind == "draft_board":
        page = action = "/office/drafts/4/edit"
        fields = {"place": f"{session}:"}
    elif kind in ("draft_board/decision", "written_questions/objection"):
        page = action = NEW_MEETING
        fields = {"day": f"{10 + len(office.app.site.sessions.schedule().order)}/03/2027"}
        fields["venue"] = "Phòng 1"
    else:
        [(_, _, page, step, fields)] = (
            one for one in buttons(2027, "/office/library/n16", (3, 4)) if one[0] == kind
        )
        action = urljoin(f"{page}/", step)
    shown = office.clerk.open(page).text

    def press():
        office.clerk.page = shown
        assert office.clerk.fill_in(action, **fields).is_redirect, office.clerk.text()

    return press


def is_offered(office, entry):
    """Say whether the subject's module holds that it still lacks an item."""
    kind, page = entry["kind"], office.read(entry["path"])
    if kind == "proceedings":
        before = office.meeting(STANDING).agenda
        AgendaUpdater(office.app.site).poll()
        return office.meeting(STANDING).agenda != before
    if kind == "draft_board":
        return "Đã rút khỏi chương trình" in office.read("/office/drafts/4")
    if kind == "supervision/programme":
        return not re.search("(tài liệu của|được đưa vào) Kỳ họp", page)
    if kind in ("questioning_plan", "ledger"):
        return RENAMED not in page
    if kind in PROPOSALS:
        return PROPOSALS[kind] in office.read(NEW_MEETING)
    return OFFERS[kind] in page


PROPOSALS = {
    "draft_board/decision": "Xem xét đăng ký xây dựng",
    "written_questions/objection": "Xem xét kiến nghị của đại biểu",
}
OFFERS = {
    "minutes": "Đưa vào kỳ họp sau",
    "supervision/changes": "Đưa báo cáo vào kỳ họp",
    "legal_review/standing": "Đưa vào chương trình: Cuộc họp Thường trực",
    "legal_review/council": "Đưa vào chương trình: Kỳ họp",
    "written_questions/session": "Đưa vào chương trình",
    "written_questions/meeting": "Đưa vào chương trình",
}


@pytest.mark.parametrize("kind", [kind for kind in SUBJECTS if kind != "legal_review/proposed"])
def test_a_subject_is_placed_renamed_moved_removed_and_placed_again(office, kind):
    [entry] = (one for one in manifest()["items"] if one["kind"] == kind)
    site, subject = office.app.site, SUBJECTS[kind]

    def remove():
        for session, _ in places(office, subject) * 2:
            Agenda(site, session, sender(office)).remove(subject, "Hoãn")
            meeting = office.meeting(session)
            assert len(meeting.agenda) == len(agenda_items(meeting))  # no gap in the numbers
        assert places(office, subject) == []

    def place():
        before = {
            number: set(office.meeting(number).items) for number in site.sessions.schedule().order
        }
        press = placer(office, kind, entry["session"])
        press()
        press()
        (session, item), *later = places(office, subject)
        assert not later or kind == "proceedings"  # each meeting that reviews conclusions has it
        if session in before:
            assert set(office.meeting(session).items) - before[session] == {item}
        return session, item

    remove()
    session, item = place()

    title, twin = office.meeting(session).items[item].title, new_form_id()
    tell(office, session, ChangeItem(item=item, title=RENAMED))
    tell(office, session, InsertItem(title=title, item_id=twin))
    tell(office, session, MoveItem(item=item))
    assert not is_offered(office, entry)
    assert places(office, subject)[0] == (session, item)
    assert office.meeting(session).items[item].title == RENAMED
    tell(office, session, DropItem(item=twin))

    Agenda(site, other_session(office), sender(office)).move(Matter(subject, title))
    assert [number for number, _ in places(office, subject)] == [other_session(office)]
    assert item not in office.meeting(session).items

    remove()
    assert is_offered(office, entry)
    if kind != "proceedings":  # asking has placed it
        place()


def other_session(office):
    """Return a later session of the council, which is planned the first time."""
    meeting = office.meeting(COMING)
    session = replace(meeting.session, name="Kỳ họp thứ 5", starts="2027-07-07", ends="2027-07-07")
    plan = replace(plan_of_meeting(meeting), session=session, sittings=(), items=())
    return office.app.site.sessions.make(sender(office), PlanSession(plan=plan), "5" * 32)
