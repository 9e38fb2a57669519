"""Turn the people of a file or a session into the roster's delegates.

`bodies` has the kinds of the council's bodies by name.
"""

import re
from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from hub.meeting.people import Person, Role
from hub.meeting.sitting.session import Plan
from office.council.roster import rules
from office.council.roster.rules import Delegate, Position
from office.council.roster.titles import committee_positions, positions_in
from office.kit.tabular.words import normalize_text
from office.sessions.session.membership.committee_cells import read_cell

_CHAIR = re.compile(r"(nguyen )?(pho )?chu tich (hdnd|hoi dong nhan dan)")


def delegate_of(person: Person, plan: Plan) -> Delegate:
    """Return only what a session's list itself says of a delegate."""
    delegate = Delegate(
        person=person.id,
        name=person.name,
        sex=person.sex.value if person.sex else "",
        title=person.title,
        constituency=person.constituency or "",
        born=person.born or "",
    )
    group = next((group.name for group in plan.groups if group.id == person.group), "")
    return rules.with_role(rules.with_group(delegate, group), _role(person, plan), {})


def _role(person: Person, plan: Plan) -> str:
    if Role.PRESIDIUM not in person.roles:
        return "secretary" if Role.SECRETARY in person.roles else "delegate"
    # Whoever presides may only be standing in for the chair.
    titled = _CHAIR.search(normalize_text(person.title))
    # The title decides, unless it says "former" (group 1). Group 2 is "vice".
    is_chair = not titled[2] if titled and not titled[1] else person.id == plan.presiding
    return "chair" if is_chair else "vice_chair"


def merge_list(
    plan: Plan,
    stored: Mapping[str, Delegate],
    bodies: Mapping[str, str],
    committees: Mapping[str, str],
    *,
    years: Mapping[str, str] | None = None,
    redrawn: bool = False,
) -> list[Delegate]:
    """Return a list's delegates. They keep what is `stored` wherever the list says nothing.

    `committees` and `years` (of birth) have those columns by person; `redrawn` is for `find_group`.
    """
    groups = [name for name, kind in bodies.items() if kind == "group"]
    listed = [delegate_of(person, plan) for person in plan.people if person.mandate]
    roles = {delegate.role for delegate in listed}
    council = plan.session.council
    result = []
    for row in listed:
        before = stored.get(row.person, Delegate(person=row.person, name=row.name))
        stated = {
            key: getattr(row, key) for key in ("name", "sex", "born", "title", "constituency")
        }
        year = (years or {}).get(row.person, "")
        if not (row.born or before.born.startswith(year)):
            stated["born"] = year
        after = replace(before, **{key: value for key, value in stated.items() if value})
        if row.group:
            after = rules.with_group(after, rules.find_group(row.group, groups, redrawn=redrawn))
        # A role ends if the list gives it to others, or drops the title that named it.
        retitled = after.title != before.title and _CHAIR.search(normalize_text(before.title))
        if row.role != "delegate" or before.role in roles or retitled:
            after = rules.with_role(after, row.role, bodies)
        if after.title != before.title:
            ended = set(positions_in(before, bodies, council))
            after = rules.with_positions(after, set(after.positions) - ended)
            after = _with_all(after, positions_in(after, bodies, council))
        if any(committees.values()):
            after = _with_committees(after, committees.get(row.person, ""), bodies, council)
        # Somebody who no longer leads a group stays in it.
        result.append(rules.with_group(after, after.group or before.group))
    return result


def _with_all(delegate: Delegate, positions: Iterable[Position]) -> Delegate:
    """Return a delegate with these posts. A leader's Standing Committee post is left alone."""
    for position in positions:
        if position.kind != "standing" or delegate.role not in rules.LEADER_TITLES:
            delegate = rules.with_position(delegate, position)
    return delegate


def _with_committees(
    delegate: Delegate, cell: str, bodies: Mapping[str, str], council: str
) -> Delegate:
    """Apply a column of committees. A bare name leaves a post in that committee as it is.

    A cell that is not wholly understood ends no post.
    """
    entries = read_cell(cell, bodies, council)
    named = {entry.committee for entry in entries} - {""}
    stated = list(positions_in(delegate, bodies, council))
    for entry in entries:
        if entry.committee and entry.post:
            stated += committee_positions(entry.committee, entry.post, bodies)
    unclear = not all(entry.committee for entry in entries)
    kept = [
        held
        for held in delegate.positions
        if unclear or held.kind != "committee" or held.body in named
    ]
    joined = named - {held.body for held in kept}
    added = [Position("committee", name, "Ủy viên") for name in joined]
    return _with_all(rules.with_positions(delegate, kept + added), stated)
