"""Several stored meetings: which one opens, who may do what, whose list is used, and deleting."""

import re
import secrets
from contextlib import ExitStack
from datetime import date

import pytest
from lxml import html
from msgspec import to_builtins
from playwright.sync_api import expect
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from hub.app.session_index import SessionIndex
from hub.auth import desks
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.sitting.schedule import first_day
from hub.meeting.state.meeting import Sitting
from office.kit.changes import change
from office.kit.database.engine import open_office
from office.kit.jobs import Outcome
from office.kit.jobs.tables import jobs
from office.papers.outgoing.slice import OUT
from office.papers.outgoing.submission import Submission, submit
from office.planning.convening.mail import publish
from office.planning.convening.tables import issues
from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS
from office.sessions.documents.dossiers.paths import READ
from office.sessions.documents.tables import versions
from office.text.official.document import Signer
from tests.hub.forked import ForkedHub, run_command
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK, TECHNICIAN
from tests.hub.meeting.sitting.stored import HELD, committee_on, session_on, with_roles, without
from tests.hub.served import Hub
from tests.hub.web.guests import where
from tests.office.forms import filled
from tests.office.in_browser_helpers import LOOKS, look_at, signed_in
from tests.office.planning.convening.notices import SUMMONS
from tests.office.secretariat import Secretariat, Visitor, secretariat
from tests.office.sessions.documents.papers import Papers, papers_in
from tests.office.sessions.session.importing.lists import LIST, PROGRAMME, Preview
from tests.support.days import day_ahead
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


@pytest.fixture(scope="module")
def council(tmp_path_factory, bundled):
    """Session 1 is over, the committee's meeting 4 is next, then 2, then 3. A9 has left."""
    with secretariat(tmp_path_factory.mktemp("several")) as office:
        office.hub.prepare(session_on(day_ahead(-9), people=with_roles(A5=Role.SECRETARY)), *HELD)
        for days in (5, 90):
            office.hub.prepare(session_on(day_ahead(days), people=without("A9")))
        yield office.opens(committee_on(day_ahead(2)))


def served(visitor: Visitor, path: str) -> int:
    visitor.open(path)
    return int(re.findall(r'data-served="(\d+)"', visitor.page)[0])


def statuses(visitor: Visitor, *paths: str) -> set[int]:
    return {visitor.open(path).status_code for path in paths}


def test_everybody_gets_their_own_next_meeting_and_may_choose_another(council) -> None:
    member, other = (council.visitor(who, Door.SEAT) for who in ("A12", "A20"))
    assert (served(member, "/tablet"), served(other, "/tablet")) == (4, 2)
    assert statuses(other, "/tablet?session=4") == {403}
    assert statuses(other, "/my", "/meetings") == {200}
    assert re.findall(r"/tablet\?session=(\d)", other.page) == ["2", "3", "1"]
    assert served(council.visitor(CHAIR), "/desk") == 2
    clerk = council.visitor(CLERK)
    assert 'href="/desk?session=3"' in clerk.open("/office/sessions/3").text
    assert all(f'href="/office/sessions/3/{it}"' in clerk.page for it in ("paper", "publishing"))
    assert served(clerk, "/desk?session=3") == 3


@pytest.mark.parametrize("who", ["A10", "A11"])
def test_leading_a_committee_opens_nothing_of_the_council(council, who: str) -> None:
    leader = council.visitor(who)
    assert served(leader, where(leader.open("/"))) == 4
    assert statuses(leader, "/office", "/office/sessions/4/documents") == {200}
    closed = "/desk?session=2", "/office/sessions/2/documents", "/office/import", "/office/guests"
    assert statuses(leader, *closed) == {403}


async def test_whoever_left_keeps_nothing_through_the_old_session(council) -> None:
    paths = "/tablet", "/tablet?session=1", "/my", "/shelf?session=1", "/my/comments/1"
    assert statuses(council.visitor("A9", Door.SEAT), *paths) == {403}
    address = council.hub.url.replace("http", "ws") + "/live?screen=tablet&session=1"
    cookie = {"cookie": f"nt-seat={council.hub.cookies('A9')['nt-seat']}"}
    async with connect(
        address, origin=council.hub.url, additional_headers=cookie, proxy=None
    ) as socket:
        with pytest.raises(ConnectionClosed, match="4403"):
            await socket.recv()


def test_the_last_sessions_secretary_reaches_its_minutes_with_card_and_pin(council) -> None:
    with papers_in(council.hub.data) as papers:
        pdf, signer = papers._keep(b"%PDF-1.4"), Signer("secretary", "THƯ KÝ", "A5", "A5")
        facts = {"subject": "test:1", "series": "minutes", "place": "", "link": "", "session": 1}
        minutes = Submission(title="Biên bản cũ", pdf=pdf, signers=(signer,), **facts)
        with papers.change() as tx:
            submit(tx, minutes, CLERK)
    pc, doors = council.stranger(), council.hub.doors
    pc.open("/sign-in/staff")
    device = desks.find_by_short_id(doors, re.findall(r"\b[0-9A-F]{6}\b", pc.text())[-1])
    desks.set_desk(doors, device, ActingUser(CLERK, ""), council.hub.clock.now(), desk=True)
    pin = council.pin_of("A5")
    pc.open("/sign-in")
    pc.send("/sign-in/number", number="A5")
    assert pc.follow(pc.send("/sign-in/pin", pin=pin)) == "/office"
    assert "Biên bản cũ" in pc.text()
    assert statuses(pc, "/office/signing", "/office/sessions/1/minutes") == {200}
    assert statuses(pc, "/office/sessions/2/minutes") == {403}
    assert "Biên bản cũ" not in council.visitor("A10").open("/office/signing").text


def test_a_chair_who_is_not_on_the_next_list_still_signs(office: Secretariat) -> None:
    office.hub.prepare(session_on(day_ahead(-1)), *HELD)
    office.opens(session_on(day_ahead(90), people=without(CHAIR), presiding="A2", items=()))
    chair = office.visitor(CHAIR)
    assert statuses(chair, "/office", "/office/signing", "/office/sessions/1/minutes") == {200}
    assert statuses(chair, "/desk?session=2", "/office/sessions/2/minutes") == {403}


def test_documents_follow_the_roles_in_their_own_session(council) -> None:
    with papers_in(council.hub.data) as papers:
        ids = {
            (session, issued): papers.add(["Điều 1"], session=session, issued=issued)
            for session in (2, 4)
            for issued in (True, False)
        }
    paths = {key: f"/shelf/versions/{id}" for key, id in ids.items()}

    def read_by(who: str) -> set[tuple[int, bool]]:
        visitor = council.visitor(who)
        return {it for it in paths if statuses(visitor, f"{paths[it]}?session={it[0]}") == {200}}

    assert read_by("G9") == {(4, True)}
    assert read_by("I1") == {(2, True)}
    assert read_by("A11") == {(2, True), (4, True), (4, False)}


def test_a_programme_alone_asks_whose_list_and_proposes_the_councils(office: Secretariat) -> None:
    office.hub.prepare(session_on(day_ahead(-9)), *HELD)
    clerk = office.opens(committee_on(day_ahead()), (CLERK, AttendFromHome(person="A12"))).visitor(
        CLERK
    )
    assert filled(clerk.open("/office/import").text, "/office/sessions")["people"] == "1"
    page = Preview(clerk, PROGRAMME)
    assert "85 will vote" in clerk.text()
    assert "not a session of the whole council" not in clerk.text()
    assert page.press(people_from="2").endswith("?again")
    assert "not a session of the whole council" in clerk.text()
    assert page.press() == "/office/sessions/3"
    rooms = {one.id: one.room for one in office.meeting(3).people.values() if one.mandate}
    assert rooms == dict.fromkeys(("A10", "A11", "A12"), "hall")
    assert office.meeting(3).convener == "other"  # or its secretary could add people until it isn't
    (file := office.hub.data / "programme.csv").write_text(PROGRAMME, encoding="utf-8")
    for flags, chair in (((), CHAIR), (("--people-from", 2), "A10")):
        done = run_command(
            "import", file, "--separate", "--accept", *flags, "--data", office.hub.data
        )
        assert office.meeting(int(done.stdout)).rooms["hall"].presiding == chair


def test_the_clerk_says_whose_meeting_it_is_in_the_preview_and_by_hand(office) -> None:
    clerk = office.opens(session_on(day_ahead(-9)), *HELD).visitor(CLERK)
    page = Preview(clerk, PROGRAMME)
    assert "The whole council (guessed)" in clerk.text()
    assert page.press(convener="other").endswith("?again")
    assert "not a session of the whole council" in clerk.text()
    assert page.press() == "/office/sessions/2"
    assert Preview(clerk, PROGRAMME + "\n").press() == "/office/sessions/2"
    assert office.meeting(2).convener == "other"
    clerk.open("/office/import")
    days = {"starts": "1/3/2050", "ends": "1/3/2050"}
    clerk.fill_in("/office/sessions", name="Giao ban", convener="council", **days)
    assert SessionIndex(office.hub.engine).outlines()[3].convener == "council"
    # The clerk's pages are English, and the record is not.
    assert office.meeting(3).rooms["hall"].name == "Hội trường"
    assert '<option value="thường lệ">' in clerk.open("/office/sessions/3/details").text.lower()


def test_a_wrong_guess_is_corrected_after_the_meeting_was_held(office: Secretariat) -> None:
    office.hub.prepare(session_on(day_ahead(-9)), *HELD)
    office.opens(session_on(day_ahead(-1), "Thẩm tra", people=without("A9")), *HELD)
    clerk, absent = office.visitor(CLERK), office.visitor("A9", Door.SEAT)
    assert statuses(absent, "/my") == {403}
    path = "/office/sessions/2/details"
    assert f'href="{path}"' in clerk.open("/office/sessions/2").text
    assert "The whole council (guessed)" in clerk.open(path).text
    clerk.follow(clerk.fill_in(path, convener="other", reason="Họp Ban"))
    assert statuses(absent, "/my") == {200}
    assert filled(clerk.open("/office/import").text, "/office/sessions")["people"] == "1"


@pytest.mark.parametrize("fields", [{"convener": "council"}, {"name": "Kỳ họp", "term": "XX"}])
def test_a_committees_secretary_cannot_promote_their_meeting(council, fields) -> None:
    secretary, path = council.visitor("A11"), "/office/sessions/4/details"
    assert "Another body (guessed)" in secretary.open(path).text
    assert secretary.send(path, **fields).status_code == 400
    assert secretary.text().count("may change whose meeting") == 2  # the hint and the refusal
    assert statuses(secretary, "/office/import") == {403}


@pytest.mark.parametrize(("who", "session"), [(CLERK, "1"), (CHAIR, "1")])
def test_search_leads_to_the_minutes_of_the_last_meeting_held(council, who, session) -> None:
    page = council.visitor(who).open("/office/search?q=minutes").text
    assert set(re.findall(r'/sessions/(\d)/minutes"', page)) == {session}


def test_the_menu_leads_a_secretary_to_their_own_meeting(council) -> None:
    visitor = council.visitor("A11")
    area = html.fromstring(visitor.open("/office").text).xpath("//nav[@id='areas']/a/@href")[1]
    assert 'href="/office/sessions/4/minutes"' in visitor.open(area).text


def test_a_sessions_menu_stays_in_it_and_names_any_other(council) -> None:
    page = html.fromstring(council.visitor(CHAIR).open("/office/sessions/2/documents").text)
    *periods, others = page.xpath("//nav[@class='session-menu']/details")
    assert [period.findtext("summary") for period in periods] == ["Before", "During", "After"]
    paths = [path for period in periods for path in period.xpath(".//a/@href")]
    assert {path.split("/")[3] for path in paths} == {"2"}
    assert "/office/sessions/1/documents" in others.xpath(".//a/@href")


def test_screens_leave_a_deleted_meeting(chromium, office: Secretariat) -> None:
    office.hub.prepare(session_on(day_ahead(9)))
    clerk = office.opens(committee_on(day_ahead())).visitor(CLERK)
    screens = {
        "A12": "/tablet?session=2",
        "A11": "/tablet",
        TECHNICIAN: "/display?session=2",
        "A10": "/desk",
    }
    with ExitStack() as stack:
        pages = {}
        for who, path in screens.items():
            context = stack.enter_context(chromium.new_context(base_url=office.hub.url))
            page = pages[who] = signed_in(context, office, who, *LOOKS[0][:2], "vi")
            with page.expect_websocket() as socket:
                assert page.goto(path).ok, path
            socket.value.wait_for_event("framereceived")
            assert page.locator("body").get_attribute("data-served") == "2"
        clerk.open("/office/sessions/2/delete")
        clerk.follow(clerk.send("/office/sessions/2/delete"))
        pages.pop("A10").locator("#meeting-1").wait_for()
        for page in pages.values():
            page.locator("body[data-served='1']").wait_for(state="attached")
    assert where(office.visitor("A12", Door.SEAT).open("/tablet?session=2")) == "/tablet"


def test_a_job_offers_no_result_in_a_deleted_session(office: Secretariat) -> None:
    office.hub.prepare(session_on(day_ahead(30)))
    clerk, link = office.opens(session_on(day_ahead(9))).visitor(CLERK), "/office/sessions/1/seats"
    outcome = to_builtins(Outcome("notices.trial_sent", link=link))
    job = {"kind": "notices.trial", "args": {}, "state": "done", "owner": CLERK, "outcome": outcome}
    with office.tables() as tables, tables.begin() as connection:
        connection.execute(jobs.insert().values(**job, updated_at=office.hub.clock.now()))
    assert f'href="{link}" aria-describedby' in clerk.open("/office/jobs").text
    clerk.open("/office/sessions/1/delete")
    clerk.follow(clerk.send("/office/sessions/1/delete"))
    assert link not in clerk.open("/office/jobs").raise_for_status().text


def test_the_preview_names_who_left_and_who_joined(office: Secretariat) -> None:
    clerk = office.opens(committee_on(day_ahead())).visitor(CLERK)
    Preview(clerk, PROGRAMME, LIST).press()
    Preview(clerk, PROGRAMME.replace("thứ 40", "thứ 41"), LIST.replace("Kiều Đình Toại", "Hà Mai"))
    assert "not on this list: Kiều Đình Toại." in clerk.text()
    assert "New delegates: Hà Mai." in clerk.text()


def test_a_sitting_moved_forward_is_renamed_and_opens_next(office: Secretariat) -> None:
    was, now = (date.fromisoformat(day_ahead(days)) for days in (30, 2))
    sitting = Sitting(id="B1", title=f"Sáng {was:%d/%m}", starts=str(was), ends=str(was))
    office.hub.prepare(session_on(str(was), sittings=(sitting,), items=()))
    clerk = office.opens(session_on(day_ahead(9))).visitor(CLERK)
    assert served(clerk, "/desk") == 2
    clerk.open("/office/sessions/1/details?sitting=B1")
    clerk.fill_in("/office/sessions/1/details", day=f"{now:%d/%m/%Y}")
    assert office.meeting().sittings["B1"].title == f"Sáng {now:%d/%m}"
    assert served(clerk, "/desk") == 1
    assert first_day(SessionIndex(office.hub.engine).outlines()[1]) == str(now)


@pytest.mark.parametrize("database", ["sqlite", "postgres"])
def test_deleting_keeps_the_register_and_a_sound_record(
    office, database, request, tmp_path_factory
) -> None:
    url = ""
    if database == "postgres":
        url = request.getfixturevalue("postgres").new_database(secrets.token_hex(4))
        office.hub.close()
        office.hub = Hub(tmp_path_factory.mktemp("data"), ForkedHub, DATABASE_URL=url)
    hub, path = office.hub, "/office/sessions/2/delete"
    hub.prepare(session_on(day_ahead(-9)), *HELD)
    clerk = office.opens(session_on(day_ahead(), "Kỳ họp nhập nhầm")).visitor(CLERK)
    assert "cannot be deleted" in clerk.open("/office/sessions/1/delete").text
    clerk.open(path)
    tables = open_office(hub.data, url)
    request.addfinalizer(tables.dispose)
    with change(tables, ActingUser(CLERK, ""), hub.clock.now()) as tx:
        publish(tx, 2, SUMMONS, ())
        editions.publish(
            tx, SESSIONS, "2", editions.EditionDraft(title="", day=date.min, content={})
        )
    version = Papers(tables, hub.doors.settings).add(["Điều 1"], session=2)
    Papers(tables, hub.doors.settings).add(["Dự thảo"], session=2, issued=False)
    delegate = office.visitor("A12", Door.SEAT)
    assert statuses(delegate, f"/shelf/versions/{version}") == {200}
    assert clerk.send(path).status_code == 400  # she has not seen these yet
    assert all(it in clerk.text() for it in ("12/GTT", "taken off the portal", "reminders stop"))
    clerk.follow(clerk.send(path))
    assert "was deleted" in clerk.text()
    assert "nhập nhầm" not in clerk.text()
    assert statuses(clerk, "/office/sessions/2") == {404}
    assert served(clerk, "/desk") == 1
    assert statuses(delegate, f"/shelf/versions/{version}") == {404}
    assert statuses(clerk, READ.format(version=version)) == {200}
    assert "12/GTT" in clerk.open(f"{OUT}/year/2026").text
    with tables.connect() as connection:
        assert not connection.execute(issues.select()).all()
        assert [row.state for row in connection.execute(versions.select())] == ["withdrawn"] * 2
        assert not editions.versions(connection, SESSIONS, "2", hub.clock.now())
    for command in (["verify"], ["backup", tmp_path_factory.mktemp("copy")], ["export"]):
        done = run_command(*command, "--data", hub.data, **hub.environment)
        assert done.returncode == 0, done.stderr
    assert "nhập nhầm" not in done.stdout
    assert hub.prepare() == 3


def test_only_an_administrator_deletes_the_session_that_all_rights_come_from(office) -> None:
    path = "/office/sessions/1/delete"
    assert "Ask an administrator" in office.opens().visitor(CLERK).open(path).text
    administrator = office.visitor(ADMIN)
    administrator.open(path)
    administrator.follow(administrator.send(path))
    assert "was deleted" in administrator.text()
    assert statuses(administrator, "/office", "/office/import") == {200}


def test_a_tablet_left_open_moves_to_the_next_session(chromium, office: Secretariat) -> None:
    office.opens(session_on(day_ahead(-9), "Kỳ họp thứ 7"), *HELD)
    with chromium.new_context(base_url=office.hub.url) as context:
        page = signed_in(context, office, "A12", *LOOKS[0][:2], "vi")
        page.goto("/tablet")
        page.get_by_text("Nguyễn Văn A12").first.wait_for()
        office.hub.prepare(session_on(day_ahead(30), "Kỳ họp thứ 8"))
        expect(page.locator("body")).to_have_attribute("data-served", "2", timeout=PATIENCE * 1000)
        page.get_by_role("link", name="Chọn cuộc họp").click()
        page.wait_for_url("**/meetings?*")
        look_at(page, "meetings")
        page = signed_in(context, office, CLERK, *LOOKS[0][:2], "vi")
        page.goto("/office/sessions/2/delete")
        look_at(page, "delete-session")
        page.goto("/office/import")
        page.locator("[name=file]").set_input_files(
            {"name": "a.csv", "mimeType": "text/csv", "buffer": PROGRAMME.encode()}
        )
        page.locator(".gold").click()
        page.locator("#people_from").wait_for()
        look_at(page, "whose-list")
