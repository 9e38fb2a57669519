"""Nobody outside a committee finds a word of its meetings, on any route; its own people do."""

import re

import pytest
from msgspec import json
from sqlalchemy import Engine, Integer, cast, literal, select

from hub.auth import pairing
from hub.auth.service import Door
from hub.meeting.base import HALL
from hub.meeting.state.host_state import Host
from office.casework.tasks import store
from office.casework.tasks.tables import extensions
from office.council.roster.operations import begin_term, save_list
from office.council.roster.paths import HANDOVER
from office.council.roster.rules import Delegate
from office.kit.derived_columns import empty_text_values
from office.kit.meeting_pages import for_meeting
from office.kit.registry import pages
from office.kit.rights import Actor, Policy, may, permitted
from office.kit.roles import ORGANIZERS
from office.oversight.ledger.tables import promises
from office.public.publishing.sessions.jobs import PREPARE
from office.public.publishing.sessions.meeting_papers import SHARE_PAPER
from office.routes import page_table
from portal.application import pages as portal_pages
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK
from tests.office.public.publishing.council import portal_on, soon
from tests.office.public.publishing.planting import data_key
from tests.office.secretariat import Visitor, read_pdf
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.meetings.privacy.marked import (
    GUEST,
    HEAD,
    HELD,
    MEETINGS,
    MEMBER,
    OWES,
    RUNNING,
    Marked,
    markers_in,
)

pytestmark = [pytest.mark.timeout(400), pytest.mark.no_cover]

ROUTES = list(page_table().rules)
OWN_ROUTES = [
    route
    for route in ROUTES
    if re.search("shelf.*pdf|/shelf$|/meetings|search|/work|/tasks$|/signing$", route)
]
# The head of another committee, the administrator, and the council's chair and secretary.
OUTSIDERS = ("A20", ADMIN, CHAIR, "S1")
PUBLISHING = f"/office/sessions/{HELD}/publishing"
SHARED = {"name", "agenda", "document", "page"}


def everything(found: dict[str, set[str]]) -> set[str]:
    return set().union(*found.values())


def posted(marked: Marked, person: str) -> dict[str, object]:
    """Submit every form of the meetings, and return the answers that are no plain refusal."""
    visitor = marked.visitor(person)
    token = re.search(r'name="token" value="([^"]+)', visitor.open("/account").text)[1]
    routes = [page.path for page in pages() if page.post and "{session}" in page.path]
    form = {"token": token, "ask": "0" * 32}
    wrong = {}
    for route in routes:
        path = re.sub(r"\{.*?\}", "1", route.replace("{session}", str(HELD)))
        answer = visitor.browser.post(path, data=form, headers={"origin": visitor.origin})
        if markers_in(answer.content) or not answer.is_client_error:
            wrong[path] = answer.status_code
    return wrong


def publish(marked: Marked, head: Visitor, **ticks: str | list[str] | None) -> None:
    head.open(PUBLISHING)
    assert head.fill_in(PUBLISHING, **ticks).status_code == 303
    work_off(marked.papers, PREPARE)
    preview = f"{PUBLISHING}/preview"
    seen = re.search(r'name="seen" value="(\w+)"', head.open(preview).text)[1]
    assert head.fill_in(preview, seen=seen).status_code == 303


def on_the_portal(marked: Marked) -> dict[str, set[str]]:
    key = data_key(marked.papers)
    with portal_on(marked.papers.office, marked.papers.settings, soon()) as citizen:
        citizen.headers.update(key)
        return marked.search(citizen, [page.path for page in portal_pages()])


def open_as_head(marked: Marked) -> None:
    """Issue the papers, and see that the committee's head finds every marker."""
    marked.issue_papers()
    marked.run_jobs()
    own = marked.search(marked.visitor(HEAD).browser, OWN_ROUTES)
    assert everything(own) == SHARED | {"draft", "members", "note", "paper", "task"}


@pytest.mark.slow
def test_no_route_shows_a_citizen_anything(marked: Marked) -> None:
    open_as_head(marked)
    assert marked.search(marked.office.stranger().browser, ROUTES) == {}
    assert on_the_portal(marked) == {}


@pytest.mark.slow
@pytest.mark.parametrize("person", OUTSIDERS)
def test_no_route_shows_an_outsider_anything(marked: Marked, person: str) -> None:
    open_as_head(marked)
    assert marked.search(marked.visitor(person).browser, ROUTES) == {}
    assert posted(marked, person) == {}


@pytest.mark.slow
def test_members_guests_and_those_who_owe_a_task_each_find_their_part(marked: Marked) -> None:
    marked.issue_papers()
    found = {
        person: marked.search(marked.visitor(person).browser, OWN_ROUTES)
        for person in (MEMBER, GUEST, OWES)
    }
    assert everything(found[MEMBER]) == SHARED | {"members", "task"}
    assert everything(found[GUEST]) == SHARED | {"task"}
    assert everything(found[OWES]) == {"task"}
    with marked.papers.change() as tx:
        marked.issue(tx, 2)
    for person, names in {MEMBER: {"conclusions", "minutes"}, GUEST: {"conclusions"}}.items():
        with_pin = marked.office.visitor(person, Door.SEAT)
        page = with_pin.open(f"/my/invitations/{HELD}").text
        for name, marker in {"conclusions": "task", "minutes": "note"}.items():
            path = f"/my/papers/{HELD}/{name}"
            read = marker in everything(marked.search(with_pin.browser, [path]))
            assert (path in page) is read is (name in names), (person, name)


def test_a_document_opens_only_with_a_role_in_its_meeting(marked: Marked) -> None:
    for person in (MEMBER, GUEST, CLERK, *OUTSIDERS):
        answer = marked.visitor(person).browser.get("/shelf/versions/1/pdf")
        assert answer.status_code == (404 if person in OUTSIDERS else 200), person


@pytest.mark.slow
async def test_no_socket_shows_an_outsider_anything(marked: Marked) -> None:
    hub = marked.office.hub

    async def shown(person: str, kind: str, **query: str) -> set[str]:
        async with hub.screen(person, kind, **query) as screen:
            return markers_in(json.encode([screen.welcome, screen.parts]))

    assert await shown(HEAD, "desk", session=str(RUNNING)) == {"name", "agenda", "note", "task"}
    assert await shown(MEMBER, "tablet", session=str(RUNNING)) >= {"name", "agenda"}
    display = pairing.make_display(hub.doors, "Hội trường", HALL, hub.clock.now()).id
    screens = [(person, kind) for person in (*OUTSIDERS, "T1") for kind in ("desk", "tablet")]
    queries = [{}, {"shown": str(RUNNING)}, *({"session": str(number)} for number in MEETINGS)]
    for person, kind in (*screens, (display, "hall")):
        for query in queries:
            assert not await shown(person, kind, **query), (person, kind, query)


@pytest.mark.slow
def test_a_body_publishes_what_it_chooses_and_takes_it_back(marked: Marked) -> None:
    head = marked.visitor(HEAD)
    assert PUBLISHING in head.open(f"/office/meetings/{HELD}").text
    publish(marked, head, item=["1"], document=["1", "2", "3"], minutes="on")
    assert everything(on_the_portal(marked)) == SHARED
    with portal_on(marked.papers.office, marked.papers.settings, soon()) as citizen:
        popolo = citizen.get("/data/popolo.json").json()
    assert popolo["persons"] == [], "the committee's roll is not the council's"
    names = {entry["id"]: entry["name"] for entry in popolo["organizations"]}
    assert [names[event["organization_id"]] for event in popolo["events"]] == ["Ban Pháp chế"]
    head.open(PUBLISHING)
    assert head.fill_in(f"{PUBLISHING}/withdraw").status_code == 303
    assert on_the_portal(marked) == {}


@pytest.mark.slow
def test_a_body_publishes_one_signed_paper(marked: Marked) -> None:
    marked.issue_papers()
    head = marked.visitor(HEAD)
    for paper in ("2", "1"):  # the minutes are not signed yet
        head.open(PUBLISHING)
        assert head.fill_in(f"{PUBLISHING}/papers", paper=paper).status_code == 303
    work_off(marked.papers, SHARE_PAPER)
    assert sorted(re.findall(r'name="document" value="(\d+)', head.open(PUBLISHING).text)) == [
        "1",
        "4",
    ]
    publish(marked, head, item=None, document=["4"])
    with portal_on(marked.papers.office, marked.papers.settings, soon()) as citizen:
        assert markers_in(citizen.get(f"/sessions/{HELD}/documents").content) == {"name", "paper"}
        assert "zqztask" in read_pdf(citizen.get(f"/sessions/{HELD}/documents/4").content)


@pytest.mark.slow
def test_a_task_reaches_the_committee_that_owes_it_and_the_leaders_who_decide(
    marked: Marked,
) -> None:
    marked.issue_papers()
    chair = marked.visitor(CHAIR)
    listed = chair.open("/office/centre/list?work=tasks&klass=open")
    assert ("/office/tasks/1" in listed.text, markers_in(listed.content)) == (True, set())
    request = {"task": 1, "state": "referred", "day": marked.today, "asked_due": marked.today}
    with marked.papers.change() as tx:
        store.amend(tx, 1, unit=3, body="Ban Kinh tế - Ngân sách")
        tx.insert(extensions, **empty_text_values(extensions) | request)
    for visitor in (marked.visitor("A21"), chair):
        assert markers_in(visitor.open("/office/tasks/1").content) == {"task"}
    assert "/office/tasks/1/decide/" in chair.page
    assert marked.visitor("A41").open("/office/tasks/1").status_code == 404


@pytest.mark.slow
def test_the_end_of_a_term_links_a_promises_task_only_where_it_opens(marked: Marked) -> None:
    marked.issue_papers()
    promise = {"session": HELD, "body": "Sở Y tế", "text": "Cấp đủ thuốc", "day": marked.today}
    with marked.papers.change() as tx:
        term = begin_term(tx, "XX", "", marked.today)
        save_list(tx, term, marked.today, [Delegate(person=HEAD, name="Lê Văn An")])
        tx.connection.execute(promises.insert().values(id="9:9", **promise))
    admin = marked.visitor(ADMIN)
    for session, opens in ((HELD, False), (1, True)):
        with marked.papers.change() as tx:
            store.amend(tx, 1, subject="promise:9:9", title="Mua thuốc", session=session)
        page = admin.open(HANDOVER).text
        assert "Mua thuốc" in page
        assert ('"/office/tasks/1"' in page) is admin.open("/office/tasks/1").is_success is opens


@pytest.mark.slow
def test_a_body_cannot_erase_a_file_that_the_council_uses(marked: Marked) -> None:
    councils = marked.papers.add(["Tờ trình"])
    copy = marked.papers.add(["Tờ trình"], session=HELD)
    head = marked.visitor(HEAD)
    for version, status in ((copy, 400), (1, 303)):
        path = f"/office/sessions/{HELD}/documents/versions/{version}/secret"
        head.open(path)
        assert head.fill_in(path).status_code == status
    assert head.browser.get(f"/shelf/versions/{councils}/pdf").status_code == 200


@pytest.mark.parametrize(
    ("page", "planned", "instant"),
    [("documents/issue", True, True), ("publishing", True, False), ("people", False, False)],
)
def test_a_meeting_has_only_the_listed_pages(page: str, planned: bool, instant: bool) -> None:
    route = "/office/sessions/{session}/" + page
    assert (for_meeting(route, Host()), for_meeting(route, Host(instant=True))) == (
        planned,
        instant,
    )


@pytest.mark.parametrize(
    ("session", "owner", "allowed"),
    [(None, "", True), (1, "", True), (2, "", False), (2, CLERK, True)],
)
@pytest.mark.both_databases
def test_a_policy_gives_a_hidden_meetings_row_only_to_its_owner(
    office_db: Engine, session: int | None, owner: str, allowed: bool
) -> None:
    actor = Actor(CLERK, ORGANIZERS, hidden_meetings=frozenset({2}))
    policy = Policy(all=ORGANIZERS, mine=ORGANIZERS, meeting_column="session")
    rows = select(cast(session, Integer).label("session"), literal(owner).label("owner")).subquery()
    with office_db.connect() as connection:
        found = connection.execute(select(rows).where(permitted(actor, policy, rows))).all()
    assert may(actor, policy, {"session": session, "owner": owner}) is bool(found) is allowed
