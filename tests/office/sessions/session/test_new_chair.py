"""A session's pages go by the roles in that session, and so do the links to them."""

import re
from html import unescape

import pytest
from msgspec.structs import replace

from hub.app.operations import create_session
from hub.meeting.base import CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from tests.hub.meeting.sentences import ADMIN, CHAIR
from tests.office.sessions.members.council import council
from tests.support.days import day_ahead

LATER = "/office/sessions/2"


@pytest.mark.slow
@pytest.mark.parametrize(("chair", "answers"), [(CHAIR, {200}), ("A4", set())])
def test_a_closed_session_is_offered_only_to_a_chair_who_led_it(office, chair, answers):
    held = council(day_ahead(0))
    held = replace(held, sittings=held.sittings[:1], items=())
    script = OpenSitting(sitting="B1"), CloseSitting(sitting="B1"), CloseSession()
    office.hub.prepare(held, *((CHAIR, command) for command in script))
    following = council(day_ahead(30))
    people = tuple(
        replace(each, roles=(Role.DELEGATE, Role.PRESIDIUM)) if each.id == chair else each
        for each in following.people
    )
    plan = PlanSession(plan=replace(following, people=people, presiding=chair))
    context = CommandContext(ADMIN, office.hub.clock.now())
    create_session(office.hub.engine, lambda ask: ask(context, plan))
    office.hub.start()

    visitor = office.visitor(chair)
    assert visitor.open("/office/sessions/2/drafts").status_code == 200
    offered = set(re.findall(r'href="(/office/sessions/1(?:/[a-z-]+)?)"', visitor.page))
    assert {visitor.open(path).status_code for path in offered} == answers


@pytest.mark.slow
def test_the_secretary_of_a_later_session_is_offered_only_pages_that_open(office):
    office.hub.prepare(council(day_ahead(10)))
    later = council(day_ahead(30))
    people = tuple(
        replace(each, roles=(Role.DELEGATE, Role.SECRETARY)) if each.id == "A5" else each
        for each in later.people
    )
    plan = PlanSession(plan=replace(later, people=people))
    context = CommandContext(ADMIN, office.hub.clock.now())
    create_session(office.hub.engine, lambda ask: ask(context, plan))
    office.hub.start()

    assert 'href="/office/convening"' in office.visitor("C1").open(f"{LATER}/convening").text
    secretary, waiting, refused = office.visitor("A5"), [LATER], []
    offered_on = {LATER: ""}
    while waiting:
        answer = secretary.browser.get(path := waiting.pop(), follow_redirects=True)
        if answer.status_code in (403, 404):
            refused.append((offered_on[path], path))
        elif path.startswith(LATER):
            links = set(map(unescape, re.findall(r'href="(/office[^"#]*)', answer.text)))
            new = sorted(links - offered_on.keys())
            offered_on |= dict.fromkeys(new, path)
            waiting += new
    assert f"{LATER}/convening" in offered_on
    assert refused == []
