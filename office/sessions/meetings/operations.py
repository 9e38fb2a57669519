"""Creates a body's meeting, and changes it until it opens. Callers check the organizer's rights."""

import secrets
from datetime import date, datetime, timedelta

from msgspec.structs import asdict, replace

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.kinds import ItemStage
from hub.meeting.people import Person, Role, Sex
from hub.meeting.sitting.session import Plan, PlanSession, ReplanMeeting
from hub.meeting.state.host_state import Body, BodyKind, Host, MeetingPurpose
from hub.meeting.state.meeting import Meeting, Room, Session, Sitting
from hub.web.users import OPEN_SECONDS, Site
from office.council.roster.causes import list_causes
from office.council.roster.queries import delegates_on, term_on
from office.sessions.meetings.queries import (
    list_bodies,
    member_titles,
    other_delegates,
    representatives,
)
from office.sessions.meetings.rules import (
    GUEST_ROLES,
    Guest,
    MeetingDraft,
    choose_chair,
    keep_arrangements,
    list_people,
    number_items,
    voting_rule,
    with_questioning,
    without_leavers,
    without_substitutes,
)
from office.sessions.session.settings.store import body_settings

SITTING = "B1"
USUAL_LENGTH = timedelta(hours=2)


def create_meeting(site: Site, organizer: str, draft: MeetingDraft, key: str = "") -> int:
    """Store a meeting that is ready to open, and return its number.

    A repeated call with the same `key` creates no second meeting.
    """
    plan = plan_meeting(site, organizer, draft)
    return site.sessions.make(CommandContext(organizer, site.now()), PlanSession(plan=plan), key)


def update_meeting(
    site: Site, actor: str, number: int, *, after: int = 0, **changes: object
) -> None:
    """Change fields of an unopened meeting's draft, and reload its day's members and rules.

    With `after`, it is refused unless that is still the number of the meeting's last event.
    A substitute was named for one time, and so leaves the list when the start moves.
    """
    meeting = site.sessions.meeting(number, OPEN_SECONDS)
    host = host_of(meeting)
    draft = draft_of(meeting)
    if "starts" in changes and "ends" not in changes:
        length = (draft.ends or draft.starts) - draft.starts
        changes["ends"] = replace(draft, **changes).starts + length
    current = replace(host, bodies=_bodies(site, replace(draft, **changes)))
    organizer, draft = without_leavers(draft, host, current)
    changed = replace(draft, **changes)
    if changed.starts != draft.starts:
        changed = replace(changed, guests=without_substitutes(changed.guests))
    plan = keep_arrangements(plan_meeting(site, organizer, changed), meeting)
    causes = list_causes(site, meeting) if actor == HUB_ACTOR else None
    context = CommandContext(actor, site.now(), standing=frozenset({Role.HUB}), causes=causes)
    command = ReplanMeeting(plan=plan, after=after or meeting.number)
    site.sessions.ask(number, context, [(secrets.token_hex(16), command)])


def host_of(meeting: Meeting) -> Host:
    """Return who holds a body's meeting. Raise NotFound for a session of the council."""
    if meeting.host is None:
        raise NotFound
    return meeting.host


def draft_of(meeting: Meeting) -> MeetingDraft:
    host = host_of(meeting)
    sitting = meeting.sittings[SITTING]
    return MeetingDraft(
        bodies=tuple(body.key for body in host.bodies),
        starts=datetime.fromisoformat(sitting.starts),
        ends=datetime.fromisoformat(sitting.ends),
        name=meeting.session.name,
        venue=meeting.session.venue,
        online=host.online,
        instant=host.instant,
        purpose=host.purpose,
        agenda=tuple(
            meeting.items[key]
            for key in meeting.agenda
            if meeting.items[key].stage is not ItemStage.DROPPED
        ),
        guests=tuple(
            Guest(person=key, name=person.name, title=person.title, represents=person.represents)
            for key, person in meeting.people.items()
            if GUEST_ROLES & set(person.roles)
        ),
        usual_guests=False,
        chair=meeting.rooms[HALL].presiding or "",
        secretary=host.secretary,
        settings=asdict(meeting.settings),
    )


def plan_meeting(site: Site, organizer: str, draft: MeetingDraft) -> Plan:
    """Return the plan of a meeting, with the members and rules of its day. Nothing is stored."""
    day = draft.starts.date()
    ends = draft.ends or draft.starts + USUAL_LENGTH
    if ends < draft.starts:
        raise UserError("ends_before_start")
    bodies = _bodies(site, draft)
    names = (name for body in bodies for name in body.rules.invited)
    invited = () if draft.instant else tuple(dict.fromkeys(names))
    with site.office.connect() as connection:
        term = term_on(connection, day)
        settings = body_settings(connection, bodies[0].key if bodies else "")
        usual = representatives(connection, invited if draft.usual_guests else (), day)
    usual_secretary = bodies[0].rules.secretary if bodies and not draft.instant else ""
    host = Host(
        bodies=bodies,
        invited=invited,
        purpose=draft.purpose,
        online=draft.online,
        instant=draft.instant,
        organizer=organizer,
        secretary=draft.secretary or usual_secretary or organizer,
    )
    agenda = draft.agenda
    if draft.purpose is MeetingPurpose.QUESTIONING:
        host = replace(host, questioners=_questioners(site, host, day))
        agenda = tuple(with_questioning(agenda))
    chair = choose_chair(host, draft.chair)
    guests = [
        replace(guest, person=guest.person or f"KM-{secrets.token_hex(5)}")
        for guest in (*draft.guests, *usual.values())
    ]
    guests += [Guest(person=person) for person in host.questioners]
    name = draft.name or text("vi", f"bodies.name_{draft.purpose}", body=host.name).strip()
    sitting = Sitting(
        id=SITTING,
        title=name,
        starts=f"{draft.starts:%Y-%m-%dT%H:%M}",
        ends=f"{ends:%Y-%m-%dT%H:%M}",
    )
    return Plan(
        session=Session(
            name=name,
            council=site.council(),
            term=term.label if term else "",
            venue=draft.venue,
            starts=str(day),
            ends=str(ends.date()),
        ),
        sittings=(sitting,),
        items=number_items(agenda, SITTING),
        people=list_people(host, chair, guests, list_clerks(site), _directory(site, host, day)),
        rules=(voting_rule(host),),
        rooms=(Room(id=HALL, name=draft.venue or text("vi", "bodies.room")),),
        settings=replace(settings, **draft.settings),
        presiding=chair,
        mark=site.mark(),
        host=host,
    )


def list_clerks(site: Site) -> list[str]:
    schedule = site.sessions.schedule()
    return [
        entry.person
        for entry in accounts.list_accounts(site.auth)
        if not entry.closed and Role.CLERK in entry.standing | schedule.council_roles(entry.person)
    ]


def _bodies(site: Site, draft: MeetingDraft) -> tuple[Body, ...]:
    """Return the draft's bodies as they are on its day, and refuse an unknown one."""
    with site.office.connect() as connection:
        bodies = list_bodies(connection, draft.starts.date())
    if set(draft.bodies) - bodies.keys() or not (draft.bodies or draft.instant):
        raise UserError("bodies.unknown")
    return tuple(bodies[key] for key in dict.fromkeys(draft.bodies))


def _questioners(site: Site, host: Host, day: date) -> tuple[str, ...]:
    """Return the delegates who may put questions without being members of the body.

    Every delegate may question before the Standing Committee (Resolution 114/2025, Art. 33). Any
    other body is refused.
    """
    if not host.bodies or host.bodies[0].kind is not BodyKind.STANDING:
        raise UserError("bodies.standing_questions")
    with site.office.connect() as connection:
        others = other_delegates(connection, host, day)
    if others is not None:
        return others
    listed = site.council_session().people.values()
    return tuple(person.id for person in listed if person.mandate and person.id not in host.members)


def _directory(site: Site, host: Host, day: date) -> dict[str, Person]:
    with site.office.connect() as connection:
        delegates = delegates_on(connection, day)
        titles = member_titles(connection, host.bodies, day)
    people = {key: Person(id=key, name=name) for key, name in accounts.names(site.auth).items()}
    for key, delegate in delegates.items():
        sex = Sex(delegate.sex) if delegate.sex else None
        people[key] = Person(id=key, name=delegate.name, title=delegate.title, sex=sex)
    return {
        key: replace(person, title=titles.get(key, person.title)) for key, person in people.items()
    }
