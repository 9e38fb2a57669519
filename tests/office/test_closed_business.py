"""Closed business stays closed on the shelf, in briefs, in the archive and on the portal."""

import asyncio
import re
from types import SimpleNamespace

import pytest
from sqlalchemy import select

from db.engine import write
from hub.auth.service import Door
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.kinds import AttendanceKind, ItemKind
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Item
from office.decisions.record.account import Part
from office.decisions.record.archive.documents import issued_versions
from office.decisions.record.loader import account_in
from office.decisions.record.resolutions.tables import resolutions
from office.public.publishing.sessions.jobs import PREPARE
from office.sessions.documents import closed_notes
from office.sessions.documents.access import Reader, readable, select_versions
from office.sessions.documents.tables import closed_items, documents
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan
from tests.office.decisions.record.resolutions.council import voted
from tests.office.public.publishing.council import PAGE, PREVIEW, portal_on, soon
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import papers_in

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

ITEMS = (
    Item(id="open", title="Báo cáo", kind=ItemKind.REPORT, sitting="B1"),
    Item(id="heading", title="Các dự thảo", sitting="B1"),
    Item(id="part", title="Dự thảo", kind=ItemKind.VOTE, sitting="B1", parent="heading"),
    Item(id="later", title="Việc khác", kind=ItemKind.REPORT, sitting="B1"),
)
SHUT, OPEN = (DecidePrivacy(sitting="B1", closed=it, reason="Mật") for it in (True, False))
OPENING = (
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:70], kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
    (CHAIR, StartItem(item="part")),
)
IN_PRIVATE = (
    (CHAIR, SHUT),
    (CHAIR, ChangeItem(item="open", title="Tên zzkin", reason="Sửa")),
    *voted("Biểu quyết zzkin", "part"),
)


@pytest.fixture
def papers(office):
    with papers_in(office.hub.data) as made:
        yield made


def ask(office, *commands):
    async def send():
        async with office.hub.screen(CHAIR, "desk") as desk:
            for command in commands:
                await desk.ask(command)

    asyncio.run(send())


def shelf(visitor):
    return {it["item"] for it in visitor.browser.get("/shelf").json()["documents"]}


def stored_shelf(papers, person, role):
    """Return what somebody reads of a session that no hub has loaded."""
    reader = Reader(person=person, roles=frozenset({role}), session=1)
    with papers.office.connect() as connection:
        return {row.item for row in connection.execute(select_versions(readable(reader)))}


def test_those_who_were_shut_out_read_nothing_until_it_is_taken_up(office, papers):
    for item in ("open", "heading", "part"):
        papers.add(item=item)
    office.opens(plan(items=ITEMS), *OPENING, *IN_PRIVATE)
    late = papers.add(item="later")
    guest, afar, member = (office.visitor(it, Door.SEAT) for it in ("I1", "A85", "A5"))
    assert [shelf(it) for it in (guest, afar, member)] == [{"open"}, {"open"}, {"open", "later"}]
    ask(office, OPEN)
    everything = {item.id for item in ITEMS}
    assert [shelf(it) for it in (guest, afar, member)] == [{"open"}, {"open"}, everything]
    assert guest.open(f"/shelf/versions/{late}/pdf").status_code == 404
    briefs = [it.open("/my/briefs/1").text for it in (guest, afar, member)]
    assert ["zzkin" in page for page in briefs] == [False, False, True]
    staff = [office.visitor(it).open("/office/sessions/1/paper").text for it in ("admin", CLERK)]
    assert ["zzkin" in page for page in staff] == [False, True]

    readers = ("I1", Role.INVITEE), ("A85", Role.DELEGATE), ("A5", Role.DELEGATE)
    expected = [{"open"}, {"open"}, everything]
    assert [stored_shelf(papers, *it) for it in readers] == expected
    with write(papers.office) as connection:  # as an earlier release left it
        connection.execute(closed_items.delete())
    closed_notes.queue_catch_up(papers.office, office.hub.engine, ())
    work_off(papers, closed_notes.CATCH_UP)
    assert [stored_shelf(papers, *it) for it in readers] == expected

    for part, items in ((Part.OPEN, {"open"}), (Part.WHOLE, everything)):
        account = account_in(papers.settings, papers.office, 1, part)
        writer = SimpleNamespace(account=account, office=papers.office, may_include=lambda _: True)
        assert {version.item for version in issued_versions(writer)} == items
    ask(office, StartItem(item="later"))
    assert shelf(guest) == {"open", "later"}


def test_the_portal_has_closed_business_only_once_a_clerk_confirms_it(office, papers):
    plain, draft, signed = (papers.add(item=item) for item in ("open", "part", "later"))
    clerk = office.opens(plan(items=ITEMS), *OPENING).visitor(CLERK)

    def publish(ticks, **answers):
        clerk.open(PAGE)
        clerk.fill_in(PAGE, **ticks)
        work_off(papers, PREPARE)
        seen = re.search(r'name="seen" value="(\w+)"', clerk.open(PREVIEW).text)[1]
        return clerk.fill_in(PREVIEW, seen=seen, **answers).status_code

    def public():
        with portal_on(papers.office, papers.settings, soon()) as citizen:
            answers = {
                it: citizen.get(f"/sessions/1/documents/{it}") for it in (plain, draft, signed)
            }
        return {version for version, answer in answers.items() if answer.status_code == 200}

    with papers.change() as tx:
        document = tx.connection.scalar(select(documents.c.id).filter_by(item="later"))
        resolution = tx.insert(resolutions, session=1, item="later", document=document)
    assert publish({"document": [str(it) for it in (plain, draft, signed)]}) == 303
    assert public() == {plain, draft, signed}
    ask(office, SHUT, FinishItem(item="part"), OPEN)
    with papers.change() as tx:
        tx.update(resolutions, resolution, closed=True)
    assert public() == {plain}
    assert clerk.open(PAGE).text.count("rests on closed business") == 2
    assert (publish({}), public()) == (303, {plain})
    assert publish({"closed_document": [str(signed)]}) == 400
    assert (publish({}, disclose="on"), public()) == (303, {plain, signed})


def test_staff_who_were_shut_out_read_no_closed_word_on_a_sessions_pages(office, papers):
    papers.add(item="open")
    added = (
        InsertItem(
            title=f"Dự thảo nghị quyết zzkin {kind}", kind=kind, sitting="B1", reason="zzkin"
        )
        for kind in (ItemKind.DRAFT_RESOLUTION, ItemKind.GROUP_DISCUSSION, ItemKind.PERSONNEL)
    )
    office.opens(plan(items=ITEMS), *OPENING, *IN_PRIVATE, *((CHAIR, it) for it in added))
    parts = ("", "/drafts", "/groups", "/follow-up", "/convening", "/personnel", "/resolutions")
    paths = [f"/office/sessions/1{part}" for part in (*parts, "/documents", "/documents/intake")]
    assert "zzkin" in office.visitor(CLERK).open(paths[0]).text
    admin = office.visitor("admin")
    for path in (*paths, "/office", "/office/search?q=du+thao"):
        page = admin.browser.get(path)
        assert (path, page.status_code, "zzkin" in page.text) == (path, 200, False)
