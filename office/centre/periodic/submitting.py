"""Hands a report to whoever signs it. The register of outgoing papers then gives its number."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from office.centre.links import REPORTS
from office.centre.periodic import freezing, paper
from office.centre.periodic.tables import reports
from office.feedback.records import read
from office.kit.acts import act_once, was_sent
from office.kit.download import make_file
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.written import id_in
from office.official.document import Signer
from office.outgoing.flow import submit
from office.outgoing.letters import typeset
from office.outgoing.tables import outgoing
from office.petitions.report.submitting import as_submission, chosen_signer, signers_in
from office.petitions.report.wording import OFFICIAL

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask


def signers(connection: Connection, ask: Ask) -> dict[str, Signer]:
    """The office's head comes first. Without a seat in the presidium they sign in ink."""
    heads = select(post.c.person).join(unit).where(unit.c.kind == "office", post.c.rank == "head")
    names, presidium = accounts.names(ask.site.doors), signers_in(ask.site.at_hand())
    capacity = text(OFFICIAL, "periodic.signer")
    own = {
        f"office:{it}": Signer("chair", capacity, names[it], it if it in presidium else "")
        for it in connection.scalars(heads.where(post_in_force(ask.today)).order_by(post.c.id))
        if it in names
    }
    return own | presidium


def last_paper(connection: Connection, report: int) -> Row[Any] | None:
    own = select(outgoing).filter_by(subject=_subject(report))
    return connection.execute(own.order_by(outgoing.c.id.desc()).limit(1)).first()


def hand_in(ask: Ask) -> Response:
    id = id_in(ask.path["id"])
    with ask.site.office.connect() as connection:
        frozen = freezing.thawed(read(connection, id, reports)["frozen"])
        if was_sent(connection, ask):
            return ask.go(f"{REPORTS}/{id}")
        signer = chosen_signer(ask, signers(connection, ask))
    made = replace(paper.with_chart(frozen), signers=(signer,), made_at=ask.now)
    files = typeset(ask.site.office, ask.site.doors.settings, made, make_file)
    locked = as_submission(made, files, _subject(id), f"{REPORTS}/{id}")
    act_once(ask, lambda c: submit(c, locked, ask.session.person))
    return ask.go(locked.link)


def _subject(report: int) -> str:
    return f"centre-report:{report}"
