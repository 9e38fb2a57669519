"""Edits the team (delegation) that carries out a supervision.

Its head, deputies and members are chosen by their accounts, and its guests are typed by name.
"""

import re
from collections.abc import Sequence
from typing import Any, NamedTuple

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.units.queries import accounts_by_name
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.doubles import check_new_name, wording
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_lines
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.rights.ability import Action, find_unable
from office.kit.rights.actors import post_in_force
from office.kit.rights.groups import OFFICE
from office.kit.rights.tables import INSIDE_KINDS, post, unit
from office.kit.same_person import same_name
from office.kit.tabular.cells import tidy
from office.kit.tabular.words import normalize_text
from office.oversight.supervision import store
from office.oversight.supervision.forms import LONGEST_NAME
from office.oversight.supervision.permissions import (
    PATH,
    delegation_of,
    get_supervision,
    managed_by,
)
from office.oversight.supervision.rules import DELEGATE
from office.oversight.supervision.tables import DelegationMember, Supervision, members, supervisions
from office.sessions.session.membership.queries import council_on

RANKS = ("member", "deputy", "head")  # of two that are ticked, the later counts
MOST_GUESTS, FIELDS = 50, 600
_SESSION_ROLE = re.compile(r"(doan )?(chu toa|thu ky)( (ky|phien) hop)?")


class Member(NamedTuple):
    """A person as the form offers or chooses them. A guest has no `person`."""

    person: str
    name: str
    title: str
    rank: str = RANKS[0]


def edit(request: PageRequest) -> Response:
    supervision = get_supervision(request.db, request, managed_by(actor_of(request)))
    present = _members(delegation_of(request.db, supervision.id))
    offered = _candidates(request) | {member.person: member for member in present if member.person}
    store.check_open(supervision)
    error = None
    try:
        if request.form:
            run_idempotent(
                request, lambda tx: _save(tx, request, supervision, _chosen(request, offered))
            )
            return request.redirect(f"{PATH}/{supervision.id}?done={submission_key(request)}")
    except UserError as refused:
        error = refused
    ticked = {rank: [member.person for member in present if member.rank == rank] for rank in RANKS}
    guests = "\n".join(_line(member) for member in present if not member.person)
    values: dict[str, object]
    values = {"ticked": request.form_lists or ticked, "guests": request.form.get("guests", guests)}
    values |= {"row": supervision, "offered": offered.values(), "seen": fingerprint_of(present)}
    return render(request, "supervision/delegation.html", refusal=error, **values)


def _members(rows: Sequence[DelegationMember]) -> list[Member]:
    return [Member(row.person, row.name, row.title, row.rank) for row in rows]


def _line(guest: Member) -> str:
    return ", ".join(filter(None, (guest.name, guest.title)))


def _candidates(request: PageRequest) -> dict[str, Member]:
    """Return the delegates and staff who may join. People of supervised bodies may not."""
    kinds = {"office", "delegation"} if for_delegation() else set(INSIDE_KINDS) - {"delegation"}
    inside = unit.c.kind.in_(kinds), post_in_force(request.today)
    query = select(post.c.person, post.c.title, unit.c.name).join_from(post, unit).where(*inside)
    titles = {row.person: _line(Member("", *row[1:])) for row in request.db.execute(query)}
    for person in council_on(request.db, request.site, request.today).people.values():
        if person.mandate and not for_delegation():
            titles[person.id] = post_in(person.title) or titles.get(person.id, "")
    unable = find_unable(request.db, request.site, Action.WORK, request.today)
    return {
        person: Member(person, account.name, titles.get(person, ""))
        for person, account in accounts_by_name(request).items()
        if person not in unable and (person in titles or account.standing & OFFICE)
    }


def post_in(title: str) -> str:
    """Return a title without the roles that its holder has only in a session."""
    parts = map(str.strip, re.split("[,;]", title))
    return ", ".join(part for part in parts if not _SESSION_ROLE.fullmatch(normalize_text(part)))


def _chosen(request: PageRequest, offered: dict[str, Member]) -> list[Member]:
    """Return the members and guests in the form, or refuse them unless there is one head."""
    ranks = {
        value: rank
        for rank in RANKS
        for value in request.form_lists.get(rank, ())
        if value in offered
    }
    if list(ranks.values()).count("head") != 1:
        raise UserError("supervision.head_needed")
    lines = parse_lines(map(tidy, request.form.get("guests", "").splitlines()))
    if len(lines) > MOST_GUESTS or any(len(line) > LONGEST_NAME for line in lines):
        raise UserError("supervision.too_many_lines", most=MOST_GUESTS)
    guests = [Member("", *map(str.strip, line.partition(",")[::2])) for line in lines]
    for line, guest in zip(lines, guests, strict=True):
        if sum(_is_same(guest, other) for other in guests) > 1:
            raise UserError("supervision.guest_twice", line=line)
    return [*(offered[value]._replace(rank=rank) for value, rank in ranks.items()), *guests]


def _is_same(first: Member, second: Member) -> bool:
    return same_name(first.name, second.name) and wording(first.title) == wording(second.title)


def _save(tx: Change, request: PageRequest, supervision: Supervision, wanted: list[Member]) -> bool:
    """Store the wanted members, unless somebody has changed them since, and notify new ones."""
    rows = delegation_of(tx.connection, supervision.id)
    before = dict(zip(_members(rows), rows, strict=True))
    if request.form.get("seen") != fingerprint_of(list(before)):
        raise UserError("supervision.delegation_changed")
    heads = {member.person for member in (*before, *wanted) if member.rank == "head"}
    if supervision.kind == DELEGATE and len(heads) > 1:
        raise UserError("supervision.delegate_stays")
    for guest in (entry for entry in wanted if not entry.person and entry not in before):
        check_new_name(guest.name, (entry.name for entry in wanted if entry.person))
    for member in before.keys() - set(wanted):
        tx.delete(members, before[member].id)
    for member in (entry for entry in wanted if entry not in before):
        tx.insert(members, supervision=supervision.id, **member._asdict())
    payload: dict[str, Any] = {"link": f"{PATH}/{supervision.id}", "title": supervision.title}
    left = {entry.person for entry in before} - {entry.person for entry in wanted}
    retire_notices(
        tx.connection, tx.now, notice.c.link == payload["link"], notice.c.person.in_(left)
    )
    joined = {entry.person for entry in wanted} - {entry.person for entry in before}
    for person in joined - {"", tx.by.actor}:
        notify(tx.connection, person, "supervision.notice_joined", tx.now, **payload)
    if supervision.formed_on is None:
        tx.update(supervisions, supervision.id, formed_on=request.today)
    return True
