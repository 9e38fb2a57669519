"""What a card and PIN show on the home page and in a briefing, and what they never show."""

import html
import re
from collections.abc import Iterator
from datetime import date, timedelta

import pytest

from hub.auth.service import Door
from office.casework.petitions.tables import answers
from office.decisions.record.resolutions.store import get_or_create_resolution, store_text
from office.decisions.record.resolutions.tables import resolutions
from office.kit.council.store import save
from office.kit.derived_columns import empty_text_values
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import links, promises
from office.public.delegate_messages.operations import assign
from office.public.delegate_messages.rules import TRACK
from office.public.delegate_messages.tables import messages
from office.public.publishing.sessions.public import delegate_key
from office.public.submissions import store
from office.sessions.documents.operations import mark_paper_item
from office.sessions.documents.tables import openings
from tests.office.casework.petitions.likeness.said import raised
from tests.office.casework.petitions.meetings.planning import ACT, ONE, add_communes, plan
from tests.office.oversight.ledger import hall
from tests.office.secretariat import Secretariat, read_pdf
from tests.office.sessions.documents.papers import TEXT, Papers, papers_in
from tests.office.sessions.meetings.council import LEGAL, Council
from tests.office.sessions.members.council import council
from tests.support.days import day_ahead

pytestmark = pytest.mark.timeout(60)


@pytest.fixture
def papers(office: Secretariat) -> Iterator[Papers]:
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    with papers_in(office.hub.data) as papers:
        add_communes(papers.office)
        yield papers


def page(office: Secretariat, person: str, path: str = "/my") -> str:
    return html.unescape(office.visitor(person, Door.SEAT).open(path).raise_for_status().text)


def markers(text: str) -> list[str]:
    return re.findall(r"Zz(\w+)", text)


def add_petitions(papers: Papers) -> None:
    def add(text: str, **more: object) -> int:
        usual = {"commune": 1, "state": "sent", "answered_on": date.fromisoformat(day_ahead(0))}
        return raised(papers.office, text, **usual | more)

    add("Zzdone", state="evaluated", result="resolved")
    planned = add("Zzplanned", state="evaluated", result="planned", result_due=date(2090, 6, 30))
    returned = add("Zzreturned, gọi 0912345678", state="returned")
    add("Zzdisputed", state="evaluated", result="resolved", confirmation="not_done")
    add("Zzformer", commune=3)
    add("Zztyped", commune=None, place="thôn 3, xã Ưu Lộc")
    add("Zzmerged", state="merged", merged_into=add("Zzhead", commune=2))
    add("Zzneighbour", commune=2)
    add("Zzunscreened", state="received")
    add("Zzdenunciation", state="moved")
    add("Zzdelegation", workspace="delegation")
    add("Zzold", state="evaluated", result="resolved", answered_on=date(2020, 1, 1))
    protected = add("Zzprotected")
    with papers.change() as tx:
        content = store.Content(text="Zzmessage", name="Zzsender")
        new = store.NewSubmission(track=TRACK, key="1", content=content, language="vi", at=tx.now)
        message = store.add(tx.connection, store.key_of(papers.settings), new)
        assign(tx, message, delegate_key("A1"), "A1")
        tx.update(messages, message, state="protected", petition=protected)
        for petition, state in ((planned, "accepted"), (planned, "draft"), (returned, "returned")):
            values = {"petition": petition, "state": state, "text": f"Zz{state}"}
            tx.insert(answers, **empty_text_values(answers) | values)


def test_a_briefing_has_the_places_petitions_and_nothing_unscreened(office, papers) -> None:
    clerk = office.opens(council(day_ahead(9))).visitor("C1")
    add_petitions(papers)
    plan(clerk, day=day_ahead(3))
    delegate = office.visitor("A1", Door.SEAT)
    assert delegate.open("/my/meetings/1").status_code == 404
    clerk.open(ONE)
    clerk.send(ACT, act="invite")

    expected = ["planned", "accepted", "returned", "disputed", "former", "typed", "head", "done"]
    pdf = read_pdf(delegate.browser.get("/my/meetings/1?format=pdf").content)
    for sheet in (page(office, "A1", "/my/meetings/1"), pdf):
        assert markers(sheet) == expected
        assert "Kiến nghị chưa xong (7)" in sheet
        assert "30/06/2090" in sheet
        assert "0912345678" not in sheet
    assert set(markers(page(office, "A1", "/my/meetings"))) == {*expected, "neighbour"}
    home = page(office, "A1")
    assert "8 kiến nghị chưa xong" in home
    assert 'href="/my/meetings/1"' in home
    assert 'href="/office' not in home
    assert not markers(home + page(office, "A1", "/my/messages"))
    assert delegate.open("/my/messages/1").status_code == 404
    for path in ("petitions/2", "ledger", "letters", "delegate-messages", "calendar"):
        assert delegate.open(f"/office/{path}").headers["location"].startswith("/sign-in")

    with papers.change() as tx:
        save(tx, modules_off="petitions")
    assert "/my/meetings" not in page(office, "A1")


@pytest.mark.slow
def test_nothing_comes_from_a_closed_sitting_or_a_secret_item(office, papers) -> None:
    held = hall.hold(office.hub.doors.engine)
    follow(papers.office, papers.settings)
    hall.issue(papers.office, "a")
    hall.issue(papers.office, "b", closed=True)
    with papers.change() as tx:
        for item, closed in (("c", False), ("d", True)):
            adopted = get_or_create_resolution(tx, 1, item).id
            tx.update(resolutions, adopted, closed=closed)
            store_text(tx.connection, adopted, basis="v", title=f"Zz{item}")
    petition = raised(papers.office, "Bờ sông lở.", commune=1, state="sent")
    office.hub.start()
    assert "Hoàn thành kè" not in page(office, "A1", "/my/meetings")
    with papers.change() as tx:
        for question in held.meeting.questioning.questions:
            link = {"spoken": f"1:{question}", "petition": petition, "agreed": True}
            tx.insert(links, **empty_text_values(links) | link)
    sheet = page(office, "A1", "/my/meetings")
    assert "Hoàn thành kè" in sheet
    assert re.findall(r"\d/NQ-HĐND", sheet) == ["1/NQ-HĐND"]
    assert markers(sheet) == ["c"]  # adopted in public, though not yet submitted for signing
    assert "kho đạn" not in (sheet + page(office, "A3")).lower()
    assert "Thiếu bác sĩ" in page(office, "A5")
    home = page(office, "A4")
    assert "Lời hứa: Hoàn thành kè" in home
    assert "Thiếu bác sĩ" not in home + sheet

    with papers.change() as tx:
        mark_paper_item(tx, 1, held.meeting, "q")
    assert "sông Trầm" not in page(office, "A4") + page(office, "A1", "/my/meetings")


@pytest.mark.slow
def test_a_committees_meeting_documents_and_promises_stay_with_its_members(office, papers) -> None:
    bodies = Council(office)
    bodies.planned(LEGAL, name="Zzmeeting", ends=bodies.now + timedelta(minutes=90))
    version = papers.add(session=2, title="Zzpaper")
    papers.add(session=2, title="Zzdraft", issued=False)
    papers.add(session=2, title="Zzaddressed", to=["A10"])
    with papers.change() as tx:
        save(tx, level="commune", name="Hội đồng nhân dân xã Tân Phú")
        promise = {"id": "2:note-1", "session": 2, "body": "UBND", "text": "Zzpromise"}
        tx.connection.execute(promises.insert().values(**promise, day=bodies.now.date()))
    office.hub.start()

    def seen(person: str) -> set[str]:
        return set(markers(page(office, person) + page(office, person, "/my/meetings")))

    assert seen("A12") == {"meeting", "paper", "promise"}
    assert seen("A21") == set()
    with papers.office.begin() as connection:
        connection.execute(openings.insert().values(version=version, person="A12"))
    assert "paper" not in seen("A12")
    revised = papers.revise(version, TEXT[:1])
    home = page(office, "A12")
    assert re.findall(r"session=2&version=(\d+)", home) == [str(revised)]
    assert "Tiếp thu ý kiến thảo luận" in home


def test_nothing_waits_says_that_it_leaves_out_the_offices_work(office, papers) -> None:
    Council(office)
    raised(papers.office, "Bờ sông lở.", state="answered", committee_unit=2)
    office.hub.start()
    assert "Đánh giá 1 trả lời" in office.visitor("A10").open("/office").text
    assert "Không tính việc khác ở các trang văn phòng" in page(office, "A10")
