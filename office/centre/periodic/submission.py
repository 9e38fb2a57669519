"""Hands a report to whoever signs it. The register of outgoing papers then gives its number."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from office.centre.links import REPORTS
from office.centre.periodic import paper, snapshot
from office.centre.periodic.tables import reports
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.download import make_file
from office.kit.formats import parse_id
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.shortcuts import get_row_or_404
from office.official.document import Signer
from office.outgoing.letters import typeset, with_symbol
from office.outgoing.operations import submit
from office.outgoing.series import own_series
from office.outgoing.tables import outgoing
from office.petitions.report.submission import SERIES, as_submission, chosen_signer, signers_in
from office.petitions.report.texts import OFFICIAL

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest


def signers(connection: Connection, request: PageRequest) -> dict[str, Signer]:
    """The office's head comes first. Without a seat in the presidium they sign in ink."""
    heads = select(post.c.person).join(unit).where(unit.c.kind == "office", post.c.rank == "head")
    names, presidium = (
        accounts.names(request.site.auth),
        signers_in(request.site.council_session()),
    )
    capacity = text(OFFICIAL, "periodic.signer")
    own = {
        f"office:{entry}": Signer(
            "chair", capacity, names[entry], entry if entry in presidium else ""
        )
        for entry in connection.scalars(
            heads.where(post_in_force(request.today)).order_by(post.c.id)
        )
        if entry in names
    }
    return own | presidium


def last_paper(connection: Connection, report: int) -> Row[Any] | None:
    query = select(outgoing).filter_by(subject=_subject(report))
    return connection.execute(query.order_by(outgoing.c.id.desc()).limit(1)).first()


def submit_report(request: PageRequest) -> Response:
    id = parse_id(request.path["id"])
    with request.site.office.connect() as connection:
        frozen = snapshot.decode_report(get_row_or_404(connection, reports, id)["frozen"])
        if is_resubmission(connection, request):
            return request.redirect(f"{REPORTS}/{id}")
        signer = chosen_signer(request, signers(connection, request))
    official = replace(paper.with_chart(frozen), signers=(signer,), made_at=request.now)
    official = with_symbol(request.site.office, official, own_series(SERIES))
    files = typeset(request.site.office, request.site.auth.settings, official, make_file)
    locked = as_submission(official, files, _subject(id), f"{REPORTS}/{id}")
    run_idempotent(request, lambda tx: submit(tx, locked, request.session.person))
    return request.redirect(locked.link)


def _subject(report: int) -> str:
    return f"centre-report:{report}"
