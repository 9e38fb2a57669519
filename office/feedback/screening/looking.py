"""Shows who reported, for a reason, and the record of every such look."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import accounts
from hub.auth.posts import PostRole
from hub.meeting.base import Refused
from office.feedback import identity
from office.feedback.masking import own_name, without_person
from office.feedback.rights import SCREEN
from office.feedback.screening.reading import Voices, asked
from office.feedback.tables import cases, looks, reporters
from office.kit.changes import change
from office.kit.rendering import show
from office.kit.tables.cells import tidy
from office.kit.written import id_in
from office.letters.identity import REASON
from office.letters.rights import REVIEW

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask

OVERSEERS = REVIEW.allowed | {PostRole.OFFICE_HEAD}
A_PAGE = 100


def contact(ask: Ask) -> Response:
    """Every sending is a look, also the same form a second time."""
    contacts, refusal = None, None
    try:
        contacts = _look(ask) if ask.form else None
    except Refused as refused:
        refusal = refused
    with ask.site.office.connect() as connection:
        case = asked(connection, ask, SCREEN)
        seen = _looks(connection, looks.c.feedback == case["id"])
        voices = None if contacts is None else Voices(connection, ask, case["id"], whole=True)
    values: dict[str, object] = {"case": case, "looks": seen, "voices": voices}
    values |= {"contacts": contacts, "typed": ask.form.get("reason", ""), "refusal": refusal}
    names = accounts.names(ask.site.doors)
    return show(ask, "screening/contact.html", 400 if refusal else 200, names=names, **values)


def _look(ask: Ask) -> list[identity.Contact]:
    """Leaders read the reasons, so a reason keeps no name or number of the reporter."""
    if len(reason := tidy(ask.form.get("reason", ""))) not in REASON:
        raise Refused("letters.reason_needed", least=REASON[0], most=REASON[-1])
    seal = identity.key_of(ask.site.doors.settings)
    with change(ask.site.office, ask.by, ask.now) as c:
        case = asked(c.connection, ask, SCREEN)["id"]
        given = c.connection.execute(select(reporters).filter_by(feedback=case))
        told = ((identity.unsealed(seal, it.contact).name, own_name(it.said)) for it in given)
        names = "\n".join(name for both in told for name in both if name)
        return identity.look(c, seal, case, without_person(reason, names))


def every(ask: Ask) -> Response:
    person, before = tidy(ask.query.get("person", "")), id_in(ask.query.get("before", ""))
    which = [looks.c.person == person] if person else []
    with ask.site.office.connect() as connection:
        rows = _looks(connection, *which, *([looks.c.id < before] if before else []))
    values = {"looks": rows, "more": len(rows) == A_PAGE, "person": person}
    return show(ask, "screening/looks.html", 200, names=accounts.names(ask.site.doors), **values)


def _looks(connection: Connection, *which: ColumnElement[bool]) -> Sequence[RowMapping]:
    found = select(looks, cases.c.code).join_from(looks, cases).where(*which)
    return connection.execute(found.order_by(looks.c.id.desc()).limit(A_PAGE)).mappings().all()
