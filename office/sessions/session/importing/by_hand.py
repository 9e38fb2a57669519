"""Makes a session's plan from a form, and carries people over from an earlier session."""

from collections.abc import Container, Mapping
from datetime import date, timedelta

from msgspec.structs import replace

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HALL
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.people import Person, Role
from hub.meeting.sitting.home import HOME
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Meeting, Room, Session, Sitting
from hub.web.typed_text import within
from office.kit.formats import to_iso_date

KINDS = ("regular", "thematic", "urgent", "first")
FIELDS = ("name", "council", "term", "number", "venue")
MOST_DAYS = 31
HOURS = (("morning", "07:30", "11:30"), ("afternoon", "13:30", "17:00"))


def parse_plan_form(form: Mapping[str, str], before: Meeting | None, language: str) -> Plan:
    """Return the plan a filled-in form asks for; its people are those of the session before."""
    starts, ends = _day(form, "starts"), _day(form, "ends")
    if not starts <= ends < starts + timedelta(days=MOST_DAYS):
        raise UserError("office.session_days_wrong", most=MOST_DAYS)
    written = {
        name: within(" ".join(form.get(name, "").split()), MAX_TITLE_LENGTH) for name in FIELDS
    }
    kind = form.get("kind", "")
    if not written["name"] or not written["council"] or kind not in KINDS:
        raise UserError("office.session_needs")
    session = Session(
        name=written["name"],
        council=written["council"],
        term=written["term"],
        number=written["number"],
        venue=written["venue"],
        kind=text(language, f"office.session_kind_{kind}"),
        starts=starts.isoformat(),
        ends=ends.isoformat(),
    )
    hall = Room(id=HALL, name=text(language, "office.import.hall_named"))
    plan = Plan(
        session=session, sittings=_sittings(starts, ends, language), items=(), people=(),
        rooms=(hall,),
    )  # fmt: skip
    return for_later_session(with_people_of(plan, before)) if before else plan


def with_people_of(plan: Plan, before: Meeting, *, by_roster: bool = False) -> Plan:
    """Return a plan with the people, groups, rooms, seats and settings of an earlier session.

    `by_roster` keeps the posts of respondents who have left, for the roster to fill.
    """
    serving = {
        key: person
        for key, person in before.people.items()
        if person.mandate or Role.DELEGATE not in person.roles
    }
    people = [
        person
        for person in serving.values()
        if person.represents is None or person.represents in serving
    ]
    return replace(
        plan,
        people=tuple(people),
        groups=tuple(before.groups.values()),
        rooms=_rooms(before, serving),
        seats=before.plan,
        settings=before.settings,
        rules=before.rules,
        office_holders=tuple(
            holder
            for holder in before.questioning.office_holders.values()
            if by_roster or holder.person in serving
        ),
        presiding=_presiding(before, serving),
    )


def for_later_session(plan: Plan, *, by_roster: bool = False) -> Plan:
    """Return the plan without what held for one session only.

    That is the permission to attend from home, and a chair who is no longer a delegate. With
    `by_roster`, the presidium's roles are removed too, for the roster to give anew. Only whoever
    presided stays in the presidium, in case the roster names nobody.
    """
    delegates = {person.id for person in plan.people if person.mandate}
    presiding = plan.presiding if plan.presiding in delegates else None
    presidium = delegates & {presiding} if by_roster else delegates
    holders = {holder.person for holder in plan.office_holders}

    def later(person: Person) -> Person:
        """Return a person back in the hall, and without a presidium role that has ended."""
        seated = person.id in presidium
        roles = tuple(role for role in person.roles if seated or role is not Role.PRESIDIUM)
        return replace(person, roles=roles, room=HALL if person.room == HOME else person.room)

    people = (listed for listed in map(later, plan.people) if listed.roles or listed.id in holders)
    return replace(plan, people=tuple(people), presiding=presiding)


def _rooms(before: Meeting, serving: Container[str]) -> tuple[Room, ...]:
    """Return the earlier session's rooms with their groups and members, but without leaders."""
    return tuple(
        Room(
            id=room.id,
            name=room.name,
            kind=room.kind,
            joins=room.joins,
            groups=room.groups,
            members=tuple(who for who in room.members if who in serving),
        )
        for room in before.rooms.values()
        if not room.aside
    )


def _presiding(before: Meeting, serving: Mapping[str, Person]) -> str | None:
    """Return who presided before, if they are still a delegate or in the presidium."""
    person = serving.get(before.rooms[HALL].presiding or "")
    return person.id if person and (person.mandate or Role.PRESIDIUM in person.roles) else None


def _day(form: Mapping[str, str], field: str) -> date:
    """Parse a date field of the form, or raise UserError."""
    try:
        return date.fromisoformat(to_iso_date(form.get(field, "")))
    except ValueError as wrong:
        raise UserError("office.session_days_wrong", most=MOST_DAYS) from wrong


def _sittings(starts: date, ends: date, language: str) -> tuple[Sitting, ...]:
    """Return a morning and an afternoon sitting for each day. The office removes spare ones."""
    days = [starts + timedelta(days=number) for number in range((ends - starts).days + 1)]
    return tuple(
        Sitting(
            id=f"B{2 * number + half + 1}",
            title=text(language, f"office.sitting_{part}", day=f"{day:%d/%m/%Y}"),
            starts=f"{day.isoformat()}T{begins}",
            ends=f"{day.isoformat()}T{over}",
        )
        for number, day in enumerate(days)
        for half, (part, begins, over) in enumerate(HOURS)
    )
