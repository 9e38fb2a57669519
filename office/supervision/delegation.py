"""Forms a delegation: its head, deputies and members by their accounts, and its guests by name."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once
from office.kit.form_marks import mark_of
from office.kit.notices import notify
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.tables.cells import tidy
from office.kit.written import listed
from office.petitions.rights import OFFICE
from office.supervision import records
from office.supervision.forms import LONGEST_NAME
from office.supervision.rights import PATH, asked, delegation_of, kept_by
from office.supervision.tables import members, supervisions
from office.units.queries import accounts_by_name

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

RANKS = ("member", "deputy", "head")  # of two that are ticked, the later counts
MOST_GUESTS, FIELDS = 50, 600


class Member(NamedTuple):
    person: str
    name: str
    title: str
    rank: str = RANKS[0]


def edit(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = asked(connection, ask, kept_by(actor_of(ask)))
        present = _members(delegation_of(connection, row["id"]))
        offered = _candidates(connection, ask) | {it.person: it for it in present if it.person}
    records.check_open(row)
    refusal = None
    try:
        if ask.form:
            act_once(ask, lambda c: _save(c, ask, row, _chosen(ask, offered)))
            return ask.go(f"{PATH}/{row['id']}?done={act_key(ask)}")
    except Refused as refused:
        refusal = refused
    ticked = {rank: [it.person for it in present if it.rank == rank] for rank in RANKS}
    guests = "\n".join(_line(it) for it in present if not it.person)
    values: dict[str, object]
    values = {"ticked": ask.ticked or ticked, "guests": ask.form.get("guests", guests)}
    values |= {"row": row, "offered": offered.values(), "seen": mark_of(present)}
    status = 400 if refusal else 200
    return show(ask, "supervision/delegation.html", status, refusal=refusal, **values)


def _members(rows: Sequence[RowMapping]) -> list[Member]:
    return [Member(*(one[name] for name in Member._fields)) for one in rows]


def _line(guest: Member) -> str:
    return ", ".join(filter(None, (guest.name, guest.title)))


def _candidates(connection: Connection, ask: Ask) -> dict[str, Member]:
    """Return the delegates and the staff; nobody of a body that may be supervised."""
    inside = unit.c.kind.in_(("office", "committee", "group")), post_in_force(ask.today)
    held = select(post.c.person, post.c.title, unit.c.name).join_from(post, unit).where(*inside)
    titles = {one.person: _line(Member("", *one[1:])) for one in connection.execute(held)}
    for one in ask.site.at_hand().people.values():
        if one.mandate:
            titles[one.id] = one.title or titles.get(one.id, "")
    return {
        person: Member(person, one.name, titles.get(person, ""))
        for person, one in accounts_by_name(ask).items()
        if not one.closed and (person in titles or one.standing & OFFICE)
    }


def _chosen(ask: Ask, offered: dict[str, Member]) -> list[Member]:
    ranks = {it: rank for rank in RANKS for it in ask.ticked.get(rank, ()) if it in offered}
    if list(ranks.values()).count("head") != 1:
        raise Refused("supervision.head_needed")
    lines = listed(map(tidy, ask.form.get("guests", "").splitlines()))
    if len(lines) > MOST_GUESTS or any(len(it) > LONGEST_NAME for it in lines):
        raise Refused("supervision.too_many_lines", most=MOST_GUESTS)
    guests = (Member("", *map(str.strip, it.partition(",")[::2])) for it in lines)
    return [*(offered[it]._replace(rank=rank) for it, rank in ranks.items()), *guests]


def _save(c: Change, ask: Ask, row: RowMapping, wanted: list[Member]) -> bool:
    rows = delegation_of(c.connection, row["id"])
    before = dict(zip(_members(rows), rows, strict=True))
    if ask.form.get("seen") != mark_of(list(before)):
        raise Refused("supervision.delegation_changed")
    for one in before.keys() - set(wanted):
        c.delete(members, before[one]["id"])
    for one in (it for it in wanted if it not in before):
        c.insert(members, supervision=row["id"], **one._asdict())
    told = {"link": f"{PATH}/{row['id']}", "title": row["title"]}
    for person in {it.person for it in wanted} - {"", c.by.actor, *(it.person for it in before)}:
        notify(c.connection, person, "supervision.notice_joined", c.now, **told)
    if row["formed_on"] is None:
        c.update(supervisions, row["id"], formed_on=ask.today)
    return True
