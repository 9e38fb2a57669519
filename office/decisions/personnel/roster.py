"""Works out what a decision changes in the roster, and enters it."""

import re
from collections.abc import Collection
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.meeting.personnel.offices import Office, abbreviated, office_of
from office.council.roster import operations, queries
from office.council.roster.rules import LEADER_TITLES, Delegate, with_positions, with_role
from office.council.roster.tables import Mandate, mandates
from office.council.roster.titles import (
    clauses_of,
    committee_named,
    move_committee,
    without_former_heads_seat,
)
from office.council.units.appointments import NewPost, appoint
from office.decisions.personnel.rules import Action, Decision
from office.decisions.personnel.tables import entries
from office.kit.changes import Change, change_within
from office.kit.database.records import fetch_all, fetch_first
from office.kit.rights.actors import covers
from office.kit.rights.tables import HeldPost, post

ROLES = {Office.CHAIR: "chair", Office.VICE_CHAIR: "vice_chair"}
EXECUTIVE_TITLES = {
    Office.EXECUTIVE_CHAIR: "Chủ tịch",
    Office.EXECUTIVE_VICE_CHAIR: "Phó Chủ tịch",
    Office.EXECUTIVE_MEMBER: "Ủy viên",
}
HEAD = "Trưởng ban"


class Update(NamedTuple):
    """What a decision changes in the roster. It is empty if the roster already agrees."""

    delegates: tuple[tuple[Delegate, Delegate], ...] = ()  # before and after
    ended_mandate: Mandate | None = None
    ended_posts: tuple[HeldPost, ...] = ()  # in the People's Committee, as is the new one
    new_post: NewPost | None = None


def plan_update(connection: Connection, decision: Decision) -> Update | None:
    """Return what a decision changes in the roster, or None if person or post is unknown."""
    if decision.person is None or decision.office is Office.OTHER:
        return None
    if decision.office in EXECUTIVE_TITLES:
        return _in_executive(connection, decision, decision.person.id)
    if decision.office is Office.DELEGATE:
        return _of_mandate(connection, decision, decision.person.id)
    serving = queries.delegates_on(connection, decision.day)
    bodies = queries.body_kinds(connection, decision.day)
    before = serving.get(decision.person.id)
    if before is None:
        return None
    if decision.office in ROLES:
        changed = _leaders(decision, before, serving.values(), bodies)
    else:
        name = re.sub(r"^.*?truong | khoa .*", "", abbreviated(decision.post))
        committee = committee_named(name, bodies, "")
        if not committee:
            return None
        changed = _heads(decision, before, serving.values(), bodies, committee)
    pairs = ((serving[after.person], after) for after in changed)
    return Update(tuple((old, new) for old, new in pairs if old.positions != new.positions))


def _leaders(
    decision: Decision, delegate: Delegate, serving: Collection[Delegate], bodies: dict[str, str]
) -> list[Delegate]:
    """Return the delegates as a decision on the chair or a vice-chair leaves them."""
    role = ROLES[decision.office]
    if decision.action is not Action.ELECT:
        return [with_role(delegate, "delegate", bodies)] if delegate.role == role else []
    former = (other for other in serving if other.role == role == "chair" and other != delegate)
    elected = _titled(with_role(delegate, role, bodies), decision.office, LEADER_TITLES[role])
    return [*(with_role(other, "delegate", bodies) for other in former), elected]


def _heads(
    decision: Decision,
    delegate: Delegate,
    serving: Collection[Delegate],
    bodies: dict[str, str],
    committee: str,
) -> list[Delegate]:
    """Return the delegates as a decision on a committee's head leaves them."""

    def is_head(other: Delegate) -> bool:
        titles = (held.title for held in other.positions if held.body == committee)
        return any(office_of(title) is Office.COMMITTEE_HEAD for title in titles)

    def without_post(other: Delegate) -> Delegate:
        member = move_committee(other, committee, committee, "Ủy viên", bodies)
        return with_positions(member, (held for held in member.positions if held.body != committee))

    if decision.action is not Action.ELECT:
        if is_head(delegate):
            return [without_post(delegate)]
        # A headship that was ended by hand leaves its seat on the Standing Committee behind.
        return [with_positions(delegate, without_former_heads_seat(delegate.positions))]
    if is_head(delegate):
        return []
    elected = move_committee(delegate, committee, committee, HEAD, bodies)
    elected = _titled(elected, decision.office, f"Trưởng {committee}")
    return [*(without_post(other) for other in serving if is_head(other)), elected]


def _titled(delegate: Delegate, office: Office, wording: str) -> Delegate:
    """Return a delegate whose title names a new post. The roster drops ended posts by itself."""
    if office in map(office_of, clauses_of(delegate.title)):
        return delegate
    kept = "" if office_of(delegate.title) is Office.DELEGATE else delegate.title
    return replace(delegate, title=", ".join(filter(None, (wording, kept))))


def _of_mandate(connection: Connection, decision: Decision, person: str) -> Update | None:
    """Return the update that ends a delegate's mandate, or None if there is none to end."""
    query = select(mandates).where(mandates.c.person == person, covers(mandates, decision.day))
    mandate = fetch_first(connection, Mandate, query)
    if mandate is None or decision.action is Action.ELECT:
        return None
    return Update() if mandate.last_day == decision.day else Update(ended_mandate=mandate)


def _in_executive(connection: Connection, decision: Decision, person: str) -> Update | None:
    """Return the update for a post in the People's Committee, or None if that is unknown."""
    units = queries.bodies_on(connection, decision.day, "peoples_committee")
    if not units:
        return None
    unit, title = min(body.id for body in units), EXECUTIVE_TITLES[decision.office]
    query = select(post).filter_by(unit=unit).where(covers(post, decision.day))
    posts = fetch_all(connection, HeldPost, query)
    alike = [held for held in posts if abbreviated(held.title).startswith(abbreviated(title))]
    already_held = tuple(held for held in alike if held.person == person)
    if decision.action is not Action.ELECT:
        return Update(ended_posts=already_held)
    if already_held:
        return Update()
    former = alike if decision.office is Office.EXECUTIVE_CHAIR else []
    rank = "member" if decision.office is Office.EXECUTIVE_MEMBER else "head"
    return Update(
        ended_posts=(*former, *(held for held in posts if held.person == person)),
        new_post=NewPost(unit, person, title, rank, decision.day),
    )


def displaced_by(update: Update, decision: Decision) -> list[str]:
    """Return the others who lose their post, because only one person can hold it."""
    people = [before.person for before, _ in update.delegates]
    people += [held.person for held in update.ended_posts]
    return [person for person in people if decision.person and person != decision.person.id]


def enter(
    connection: Connection, user: ActingUser, now: int, session: int, decision: Decision
) -> None:
    """Enter a decision as a change of its own, so that it can be undone alone."""
    update = plan_update(connection, decision) or Update()
    # A new body outlasts the decision, because others may have joined it by then.
    with change_within(connection, user, now) as tx:
        for position in (held for _, after in update.delegates for held in after.positions):
            operations.get_or_create_unit(tx, position.kind, position.body, decision.day)
    with change_within(connection, user, now) as tx:
        _apply(tx, decision, update)
        tx.insert(entries, session=session, decision=decision.key, change=tx.id)


def _apply(tx: Change, decision: Decision, update: Update) -> None:
    """Write an update into the roster.

    A post is held from the day of the vote (Art. 36(6)). A leaver is still a delegate on that day.
    """
    for before, after in update.delegates:
        operations.update_delegate(tx, decision.day, before, after)
        operations.retitle(tx, decision.day, before)
    if update.ended_mandate:
        reason = text("vi", f"personnel.action_{decision.action}")
        operations.end_mandate(tx, update.ended_mandate, decision.day + operations.ONE_DAY, reason)
    for held in update.ended_posts:
        operations.end_post(tx, held, decision.day)
    if update.new_post:
        appoint(tx, update.new_post)
