"""Meetings of bodies, for tests of the rules."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Person
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting, Plan
from hub.meeting.state.host_state import Body, BodyKind, BodyRules, Host
from hub.meeting.state.meeting import Item
from office.sessions.meetings.rules import Guest, list_people, voting_rule
from tests.hub.golden.questioning import Written
from tests.hub.meeting.sentences import CHAIR, CLERK, plan

GUESTS = (Guest(person="K1", name="Khách"), Guest(person="K2", name="Dự thay", represents="K1"))
DIRECTORY = {key: Person(id=key, name=key) for key in (CLERK, *(f"A{n}" for n in range(1, 20)))}


def body(first: int = 1, last: int = 7, **rules: object) -> Body:
    members = tuple(f"A{n}" for n in range(first, last + 1))
    return Body(
        kind=BodyKind.COMMITTEE,
        unit=first,
        name="Ban",
        members=members,
        heads=members[:2],
        rules=BodyRules(**rules),
    )


def hosted(*bodies: Body, kind: ItemKind = ItemKind.DRAFT_RESOLUTION, **fields: object) -> Plan:
    host = Host(bodies=bodies, organizer=CHAIR, **fields)
    return plan(
        host=host,
        people=list_people(host, CHAIR, GUESTS, [CLERK], DIRECTORY),
        items=(Item(id="1", title="Dự thảo nghị quyết về phí", kind=kind, sitting="B1"),),
        rules=(voting_rule(host),),
    )


def meet(planned: Plan, present: int = 7) -> Written:
    """Return a meeting at its first item, with the first members and the guests present."""
    people = (*(f"A{n}" for n in range(1, present + 1)), "K1", "K2")
    return (
        Written(planned)
        .on_the_day()
        .given(
            *((person, CheckIn(sitting="B1")) for person in people),
            (CHAIR, OpenSitting(sitting="B1")),
            (CHAIR, StartItem(item="1")),
        )
    )
