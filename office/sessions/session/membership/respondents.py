"""Gives each respondent's place in the questioning to whoever holds that post now."""

from collections.abc import Collection, Iterable, Mapping

from msgspec.structs import replace

from hub.meeting.people import Person, Role
from hub.meeting.sitting.session import Plan
from hub.meeting.state.question_state import IssueGroup, OfficeHolder
from office.council.roster.officers import has_lost, has_one_holder, is_same_post, officers_named
from office.council.roster.rules import Roster
from office.council.roster.titles import split_title, with_offices
from office.kit.tabular.words import normalize_text

FORMER = "Nguyên "


def with_respondents(
    plan: Plan,
    roster: Roster,
    *,
    questioned: Collection[str] = (),
    earlier: Iterable[OfficeHolder] = (),
) -> Plan:
    """Replace the respondents who have lost their posts, and invite successors who are not listed.

    Those who were `questioned` already, or who alone answer for a group, stay as former holders.
    `earlier` are all whom the session has ever listed: a post that fell vacant may be filled again.
    """
    names = {**roster.names, **{person.id: person.name for person in plan.people}}
    holders: dict[str, OfficeHolder] = {}
    lost: dict[str, OfficeHolder] = {}
    for holder in plan.office_holders:
        (lost if has_left_post(holder, roster) else holders)[holder.person] = holder
    successors: dict[str, str] = {}
    for holder in lost.values():
        if (person := _successor(holder, roster, holders)) in names:
            successors[holder.person] = person
            holders.setdefault(person, _passed_to(person, holder))
    for holder in _refilled(list(earlier), roster, holders):
        if holder.person in names:
            holders.setdefault(holder.person, holder)
    gone = lost.keys() - holders.keys()
    groups = tuple(_answered_by(group, successors, gone) for group in plan.issue_groups)
    named = {*questioned, *(person for group in groups for person in group.respondents)}
    holders |= {key: _as_former(former) for key, former in lost.items() if key in gone & named}
    return replace(
        plan,
        people=(*plan.people, *_invited(plan, holders.values(), roster)),
        office_holders=tuple(holders.values()),
        issue_groups=groups,
    )


def has_left_post(holder: OfficeHolder, roster: Roster) -> bool:
    """Return whether the roster says that a respondent no longer holds their post.

    For a post that the roster does not have, the delegates' titles decide.
    """
    if officers := officers_named(_wording(holder), roster.officers):
        return has_lost(holder.person, officers)
    titled = _titled(holder, roster)
    return len(titled) == 1 and holder.person not in titled and holder.person in roster.names


def without_former_guests(plan: Plan, before: Plan, roster: Roster) -> Plan:
    posts = {person.id: person.title for person in before.people}
    respondents = {holder.person for holder in plan.office_holders}
    lost = {listed.person for listed in before.office_holders if has_left_post(listed, roster)}
    lost |= {person.id for person in plan.people if posts.get(person.id) and not person.title}
    serving = {officer.person for officer in roster.officers if not officer.ended}
    gone = lost - respondents - serving
    people = (
        listed
        for listed in plan.people
        if listed.id not in gone or set(listed.roles) - {Role.INVITEE}
    )
    return replace(plan, people=tuple(people))


def _successor(holder: OfficeHolder, roster: Roster, listed: Collection[str]) -> str:
    """Return who has taken over a post, or an empty id.

    If several people hold such a post, it is one who came after the respondent left.
    """
    officers = officers_named(_wording(holder), roster.officers)
    if not officers:
        return _titled(holder, roster)[0]
    left = max(
        (
            officer.ended
            for officer in officers
            if officer.person == holder.person and officer.ended
        ),
        default=None,
    )
    present = (officer for officer in officers if not officer.ended)
    successors = (
        officer.person
        for officer in present
        if has_one_holder(officer)
        or (left and officer.since >= left and officer.person not in listed)
    )
    return next(successors, "")


def _refilled(
    earlier: list[OfficeHolder], roster: Roster, listed: Mapping[str, OfficeHolder]
) -> Iterable[OfficeHolder]:
    """Yield the successors of earlier respondents, unless they were ever listed for that post.

    So somebody whom the office has removed is not added again.
    """
    for holder in earlier:
        post = _wording(holder)
        known = {
            other.person
            for other in (*earlier, *listed.values())
            if is_same_post(post, _wording(other))
        }
        person = _successor(holder, roster, ()) if has_left_post(holder, roster) else ""
        if person and person not in known:
            yield _passed_to(person, holder)


def _answered_by(
    group: IssueGroup, successors: Mapping[str, str], gone: Collection[str]
) -> IssueGroup:
    """Return a group with successors in place of leavers. It is unchanged if none would remain."""
    people = (successors.get(person, person) for person in group.respondents)
    respondents = tuple(dict.fromkeys(person for person in people if person not in gone))
    return replace(group, respondents=respondents or group.respondents)


def _invited(plan: Plan, holders: Iterable[OfficeHolder], roster: Roster) -> Iterable[Person]:
    listed = {person.id for person in plan.people}
    serving = {officer.person for officer in roster.officers if not officer.ended}
    for holder in holders:
        if holder.person in (serving & roster.names.keys()) - listed:
            title = with_offices("", holder.person, roster.officers)
            name = roster.names[holder.person]
            yield Person(id=holder.person, name=name, roles=(Role.INVITEE,), title=title)


def _titled(holder: OfficeHolder, roster: Roster) -> list[str]:
    if normalize_text(holder.office.removeprefix(FORMER)).startswith(("pho", "uy vien")):
        return []  # several people hold such a post
    return [
        delegate.person
        for delegate in roster.delegates
        if any(is_same_post(part, _wording(holder)) for part in split_title(delegate.title))
    ]


def _wording(holder: OfficeHolder) -> str:
    return (holder.in_one or f"{holder.office} {holder.body}").removeprefix(FORMER)


def _passed_to(person: str, holder: OfficeHolder) -> OfficeHolder:
    return replace(holder, person=person, office=holder.office.removeprefix(FORMER))


def _as_former(holder: OfficeHolder) -> OfficeHolder:
    return replace(holder, office=FORMER + holder.office.removeprefix(FORMER))
