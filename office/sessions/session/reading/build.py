"""From the rows of a file to a session's records: the session itself, its people and its rooms."""

import re
from collections import Counter
from itertools import count

from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.people import Role
from office.kit.tabular.rows import Row
from office.kit.tabular.words import normalize_text
from office.sessions.session.reading.build_agenda import agenda_of, resolutions_of, sittings_of
from office.sessions.session.reading.build_questioning import issue_groups_of, office_holders_of
from office.sessions.session.reading.contact_cells import read_contact
from office.sessions.session.reading.draft import Entries, SessionDraft, Tables
from office.sessions.session.reading.headings import choose
from office.sessions.session.reading.plan import (
    DelegateGroup,
    DelegateRole,
    DiscussionGroup,
    PlannedDelegate,
    PlannedPerson,
    PlannedSession,
    PlannedSitting,
    RemoteRoom,
)
from office.sessions.session.reading.posts import roles_of


def draft_of(tables: Tables) -> SessionDraft:
    """Return every record that can be made of the rows; what cannot is reported and left out."""
    rows = tables.of("session")
    session_row = rows[0] if rows else Row("session", "session", "", 0, {}, tables.findings)
    sittings, places = sittings_of(tables)
    agenda = agenda_of(tables, places)
    session, rooms = _session(session_row), _rooms(tables)
    delegates, people = _delegates(tables, _names(rooms), session), _people(tables, _names(rooms))
    holders = office_holders_of(
        tables, (*(delegate for _, delegate in delegates), *(person for _, person in people))
    )
    return SessionDraft(
        session_row=session_row,
        session=_dated(session, [sitting for _, sitting in sittings]),
        sittings=sittings,
        agenda=agenda,
        resolutions=resolutions_of(tables, agenda),
        discussion_groups=_discussion_groups(tables, delegates),
        groups=_groups(delegates),
        delegates=delegates,
        people=people,
        rooms=rooms,
        office_holders=holders.entries,
        issue_groups=issue_groups_of(tables, holders, agenda),
        stated={table for table, rows in tables.rows.items() if rows},
    )


def _session(row: Row) -> PlannedSession:
    return PlannedSession(
        province=row.text("province"),
        level=row.text("level"),
        council=row.text("council"),
        term_no=row.text("term_no"),
        term=row.text("term"),
        number=row.ordinal("number"),
        name=row.text("name"),
        kind=row.text("kind"),
        venue=row.text("venue"),
        delegates_total=row.ordinal("delegates_total"),
        resolutions_adopted=row.ordinal("resolutions_adopted"),
        start=row.date("start"),
        end=row.date("end"),
    )


def _dated(session: PlannedSession, sittings: list[PlannedSitting]) -> PlannedSession:
    days = [sitting.date for sitting in sittings if sitting.date]
    return replace(
        session,
        start=session.start or min(days, default=None),
        end=session.end or max(days, default=None),
    )


def _rooms(tables: Tables) -> Entries[RemoteRoom]:
    listed = tables.of("rooms")
    if listed:
        result = [(row, RemoteRoom(id=row.needed("id"), name=row.needed("name"))) for row in listed]
        return [(row, room) for row, room in result if room.id and room.name]
    rooms: dict[str, tuple[Row, RemoteRoom]] = {}
    for row in (*tables.of("delegates"), *tables.of("people")):
        value = row.value("room")
        name = value if isinstance(value, str) else ""
        if not _is_hall(name) and normalize_text(name) not in rooms:
            rooms[normalize_text(name)] = row, RemoteRoom(id=f"R{len(rooms) + 1}", name=name)
    return list(rooms.values())


def _is_hall(name: str) -> bool:
    return normalize_text(name) in {"", "hall", "hoi truong"}


def _room(row: Row, rooms: dict[str, str]) -> str:
    """Return the id of the remote room somebody sits in; empty in the hall."""
    name = row.text("room")
    if _is_hall(name):
        return ""
    if normalize_text(name) not in rooms:
        row.report("office.import.unknown_room", "room", value=name)
    return rooms.get(normalize_text(name), "")


def _names(rooms: Entries[RemoteRoom]) -> dict[str, str]:
    return {normalize_text(name): room.id for _, room in rooms for name in (room.name, room.id)}


def _delegates(
    tables: Tables, rooms: dict[str, str], session: PlannedSession
) -> Entries[PlannedDelegate]:
    rows = tables.of("delegates")
    ids, roles = _ids(tables, "delegates", "DB{:03}"), roles_of(rows, session)
    if bare := [row for row in rows if ids[row] and not row.has("id")]:
        bare[0].report("office.import.ids_made", "id", count=len(bare))
    entries = [(row, _delegate(row, ids[row], roles[row], rooms)) for row in rows]
    return [(row, delegate) for row, delegate in entries if delegate.id and delegate.name]


def _ids(tables: Tables, table: str, form: str) -> dict[Row, str]:
    """Return each row's id, generating missing ones by the pattern `form`.

    A sheet may omit any ids. A JSON file must give all of them or none.
    """
    rows = tables.of(table)
    if tables.parents is None and any(row.has("id") for row in rows):
        return {row: row.needed("id") for row in rows}
    taken = {row.written("id").upper() for row in (*tables.of("delegates"), *tables.of("people"))}
    free = (key for key in map(form.format, count(1)) if key not in taken)
    return {row: row.text("id") or next(free) for row in rows}


def _delegate(row: Row, key: str, role: DelegateRole, rooms: dict[str, str]) -> PlannedDelegate:
    number, district = row.ordinal("delegation_no"), row.text("district")
    delegation = row.text("delegation")
    if number is not None and not delegation:
        is_place = district and not re.fullmatch(r"(?i)(số\s*)?\d+", district)
        named = "office.import.group_named" if is_place else "office.import.group_numbered"
        delegation = text("vi", named, no=number, district=district)
    email, phone = read_contact(row)
    return PlannedDelegate(
        id=key,
        name=_name(row),
        sex=_sex(row),
        birth_year=row.year("birth_year"),
        born=row.text("born"),
        delegation_no=number,
        delegation=delegation,
        district=district,
        discussion_group=row.ordinal("discussion_group"),
        role=role,
        role_vi=row.text("role_vi"),
        committee="\n".join(row.lines("committee")),
        email=email,
        phone=phone,
        seat=row.text("seat"),
        room=_room(row, rooms),
    )


def _name(row: Row) -> str:
    """Return the name in one piece; some lists give the family and given names in two columns."""
    if "given" in row.fields and not row.has("name"):
        return f"{row.text('family')} {row.needed('given')}".strip()
    return row.needed("name")


def _sex(row: Row) -> str:
    """Return a row's sex in its usual spelling. An unknown value is reported and kept."""
    value = row.text("sex")
    known = choose("sexes", value)
    if value and not known:
        row.report("office.import.sex_unknown", "sex", value=value)
    return known or value


def _groups(delegates: Entries[PlannedDelegate]) -> tuple[DelegateGroup, ...]:
    names: dict[int, str] = {}
    for _, delegate in delegates:
        if delegate.delegation_no is not None:
            names.setdefault(delegate.delegation_no, delegate.delegation)
    return tuple(DelegateGroup(no=no, name=names[no]) for no in sorted(names))


def _discussion_groups(
    tables: Tables, delegates: Entries[PlannedDelegate]
) -> Entries[DiscussionGroup]:
    listed = [(row, _discussion_group(row)) for row in tables.of("discussion_groups")]
    if listed:
        return [(row, group) for row, group in listed if group]
    rows: dict[int, Row] = {}
    places: dict[int, Counter[int]] = {}
    for row, delegate in delegates:
        no, joined = delegate.discussion_group, delegate.delegation_no
        if no is not None:
            rows.setdefault(no, row)
            if joined is not None:
                places.setdefault(joined, Counter())[no] += 1
    # A delegate group is where most of it is; whoever is elsewhere was put there by hand.
    met = {joined: result.most_common(1)[0][0] for joined, result in places.items()}
    return [
        (rows[no], DiscussionGroup(no=no, delegations=tuple(key for key in met if met[key] == no)))
        for no in sorted(rows)
    ]


def _discussion_group(row: Row) -> DiscussionGroup | None:
    """Return a row's discussion group. If it has no number, report that and return None."""
    no = row.ordinal("no")
    if no is None:
        row.report("office.import.missing", "no")
        return None
    return DiscussionGroup(
        no=no, delegations=_numbers(row.text("delegations")), members=row.whole("members")
    )


def _numbers(text: str) -> tuple[int, ...]:
    numbers: list[int] = []
    for first, last in re.findall(r"(\d{1,3})(?:\s*[-–]\s*(\d{1,3}))?", text, re.ASCII):
        numbers += range(int(first), int(last or first) + 1)
    return tuple(dict.fromkeys(numbers))


def _people(tables: Tables, rooms: dict[str, str]) -> Entries[PlannedPerson]:
    entries: Entries[PlannedPerson] = []
    for row, key in _ids(tables, "people", "K{:02}").items():
        name, duty = row.needed("name"), row.needed("role")
        known = choose("duties", duty)
        if duty and not known:
            row.report("office.import.unknown_duty", "role", value=duty)
        if key and name and known:
            entries.append((row, _person(row, key, name, Role(known), rooms)))
    return entries


def _person(row: Row, key: str, name: str, role: Role, rooms: dict[str, str]) -> PlannedPerson:
    return PlannedPerson(
        id=key,
        name=name,
        role=role,
        title=row.text("title"),
        represents=row.text("represents"),
        seat=row.text("seat"),
        room=_room(row, rooms),
    )
