"""What has to be done before a session can sit, in order, and which of it is done."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date, datetime, time
from urllib.parse import quote

from msgspec import Struct

from hub.auth.accounts import Account
from hub.auth.rights import ATTENDING
from hub.meeting.base import HALL
from hub.meeting.kinds import ItemKind, Stage
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import suspended_delegates
from hub.meeting.sitting.discussion import group_rooms, groups_places
from hub.meeting.sitting.outline import Outline
from hub.meeting.state.meeting import Meeting
from office.sessions.session.agenda import agenda_items
from office.sessions.session.details.rules import sittings_outside
from office.sessions.session.start.hooks import ChecklistItem, Phase


class Step(Struct, frozen=True):
    """One step of the preparation: `count` of `whole` are done, on the page at `path`.

    `key` and `how` choose its sentence, and `name` and `mark` are filled into that.
    """

    key: str
    count: int
    whole: int
    path: str
    how: str = "how"  # which sentence says how it stands
    name: str = ""
    mark: str = ""

    @property
    def done(self) -> bool:
        return self.whole > 0 and self.count >= self.whole


def checklist(
    meeting: Meeting,
    path: str,
    accounts: Mapping[str, Account],
    displays: int,
) -> tuple[Step, ...]:
    attending = [person for person in meeting.people.values() if ATTENDING & set(person.roles)]
    delegates = [person for person in meeting.people.values() if person.mandate]
    carded = sum(has_card_and_pin(accounts, person.id) for person in attending)
    seats = {seat.id for seat in meeting.plan.seats}
    seated = sum(person.seat in seats for person in delegates)
    expected = [person for person in meeting.people.values() if person.roles]
    known = [person for person in expected if person.id in accounts]
    closed = [person.name for person in known if accounts[person.id].closed]
    items = len(agenda_items(meeting))
    return (
        Step("agenda", items, max(items, 1), "/office/import"),
        *_days(meeting, path),
        _people(meeting, len(delegates), path),
        Step(
            "accounts",
            len(known) - len(closed),
            len(expected),
            f"{path}/people",
            "closed" if closed else "how",
            ", ".join(closed),
        ),
        Step("seats", seated, len(delegates), f"{path}/seats"),
        *_groups(meeting, path),
        Step("cards", carded, len(attending), f"{path}/cards"),
        Step("displays", displays, max(displays, 1), "/office/devices#displays"),
    )


def _people(meeting: Meeting, acting: int, path: str) -> Step:
    names = [meeting.people[person].name for person in suspended_delegates(meeting)]
    count, how = acting + len(names), "suspended" if names else "how"
    return Step("people", count, max(count, 1), f"{path}/people", how, ", ".join(names))


def desk_step(
    meeting: Meeting, path: str, accounts: Mapping[str, Account], desks: int, opened_on: str
) -> Step:
    """Return the last line: the chair has opened the desk, or what still keeps the chair out."""
    chair = meeting.people.get(meeting.rooms[HALL].presiding or "")
    if chair is None:
        return Step("chair", 0, 1, "/office/import")
    account = accounts.get(chair.id)
    if opened_on:
        how = "opened"
    elif account is None or account.closed or not (account.has_pin or account.has_password):
        how = "no_card"
    else:
        how = "waiting" if desks or account.has_password else "no_machine"
    return Step(
        "desk", int(bool(opened_on)), 1, "/office/devices#desks", how, chair.name, opened_on
    )


def _groups(meeting: Meeting, path: str) -> tuple[Step, ...]:
    discussed = ItemKind.GROUP_DISCUSSION
    if not any(meeting.items[key].kind is discussed for key in meeting.agenda):
        return ()
    delegates = sum(person.mandate for person in meeting.people.values())
    # Groups may discuss without a desk, so a missing leader is said and holds nothing up.
    rooms = (meeting.rooms[key] for key in group_rooms(meeting))
    unled = ", ".join(room.name for room in rooms if not (room.presiding and room.secretary))
    how = "unled" if unled else "how"
    return (Step("groups", len(groups_places(meeting)), delegates, f"{path}/groups", how, unled),)


def _days(meeting: Meeting, path: str) -> tuple[Step, ...]:
    wrong = [
        sitting
        for sitting in sittings_outside(meeting, meeting.session)
        if sitting.stage is Stage.PLANNED
    ]
    if not wrong:
        return ()
    first = f"{path}/details?sitting={quote(wrong[0].id)}"
    return (Step("days", 0, 1, first, name="; ".join(sitting.title for sitting in wrong)),)


def has_card_and_pin(accounts: Mapping[str, Account], person: str) -> bool:
    account = accounts.get(person)
    return account is not None and account.has_card and account.has_pin and not account.closed


def by_year(sessions: Iterable[tuple[int, Outline]]) -> list[tuple[str, list[tuple[int, Outline]]]]:
    """Group sessions by the year in which they began, the latest first. Undated ones have ""."""
    years: dict[str, list[tuple[int, Outline]]] = {}
    for number, outline in sessions:
        years.setdefault(outline.session.starts[:4], []).append((number, outline))
    return sorted(years.items(), reverse=True)


def staff_steps(meeting: Meeting, path: str, clerk: str | None) -> tuple[Step, ...]:
    """Return the lines on venue, clerk and secretary. `clerk` is the user, if they are one."""
    people = meeting.people.values()
    clerks = {person.id: person.name for person in people if Role.CLERK in person.roles}
    secretaries = ", ".join(person.name for person in people if Role.SECRETARY in person.roles)
    unlisted = clerk is not None and clerk not in clerks

    def named(key: str, name: str, page: str) -> Step:
        return Step(key, int(bool(name)), 1, f"{path}/{page}", "how" if name else "missing", name)

    return (
        named("venue", meeting.session.venue, "details"),
        Step("clerk", 0, 1, f"{path}/people", "unlisted")
        if unlisted
        else named("clerk", ", ".join(clerks.values()) or secretaries, "people"),
        named("secretary", secretaries, "people"),
    )


def is_archived(items: Iterable[ChecklistItem]) -> bool:
    return any(item.phase is Phase.ARCHIVE and item.done for item in items)


def next_item(meeting: Meeting, items: Collection[ChecklistItem]) -> ChecklistItem | None:
    if is_archived(items):
        return None
    first = Phase.PLAN if is_preparing(meeting) else Phase.SITTING
    ahead = (item for item in items if item.phase >= first and not item.optional)
    return next((item for item in ahead if not item.done), None)


def day_and_hour(iso: str) -> tuple[date | None, time | None]:
    if not iso:
        return None, None
    moment = datetime.fromisoformat(iso)
    return moment.date(), moment.time() if len(iso) > 10 else None


def is_preparing(meeting: Meeting) -> bool:
    """Say whether there is a sitting to prepare for: one is to come, and none is under way."""
    if meeting.session.stage in (Stage.PLANNED, Stage.CLOSED):
        return meeting.session.stage is Stage.PLANNED
    return {sitting.stage for sitting in meeting.sittings.values()} - {Stage.CLOSED} == {
        Stage.PLANNED
    }


def needed_by(meeting: Meeting) -> str:
    """Return when the next sitting begins (ISO). It is empty while one is under way."""
    ahead = [sitting for sitting in meeting.sittings.values() if sitting.stage is not Stage.CLOSED]
    if any(sitting.stage is not Stage.PLANNED for sitting in ahead):
        return ""
    return min((sitting.starts for sitting in ahead), default=meeting.session.starts)
