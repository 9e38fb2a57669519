"""The page of one paper: read it, take its file, and submit it for signing."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace

from hub.meeting.base import Refused
from office.kit.acts import act_once, was_sent
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.official.document import Signer
from office.official.files import MAKERS
from office.outgoing.flow import Submission, submit
from office.outgoing.letters import typeset
from office.petitions.report.submitting import signers_in
from office.registers.books import paper_mark
from office.supervision import issuing, records
from office.supervision.acts import done_in
from office.supervision.dossier import dossier_of, issued_as, say
from office.supervision.rights import PATH, asked, holds, kept_by, worked_on_by
from office.supervision.rules import Kind

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.official.document import Official
    from office.supervision.dossier import Dossier


class Asked(NamedTuple):
    dossier: Dossier
    kind: Kind
    keeps: bool

    @property
    def path(self) -> str:
        return f"{PATH}/{self.dossier.row['id']}/papers/{self.kind}"


def asked_paper(connection: Connection, ask: Ask) -> Asked:
    """A draft is for the delegation; an issued paper for everybody inside."""
    row, actor = asked(connection, ask), actor_of(ask)
    if ask.path["kind"] not in tuple(Kind):
        raise Refused("doors.no_page")
    dossier, kind = dossier_of(connection, row, ask.today), Kind(ask.path["kind"])
    paper = dossier.papers.get(issued_as(kind))
    if not ((paper and paper.day) or holds(connection, row["id"], worked_on_by(actor))):
        raise Refused("doors.no_page")
    return Asked(dossier, kind, holds(connection, row["id"], kept_by(actor)))


def own_draft(connection: Connection, ask: Ask, *, complete: bool = False) -> Asked:
    found = asked_paper(connection, ask)
    if not found.keeps or (complete and found.kind is Kind.OUTLINE):
        raise Refused("doors.no_page")
    records.check_open(found.dossier.row)
    if found.dossier.is_locked(found.kind):
        raise Refused("supervision.locked")
    if complete and (why := found.dossier.lacks(found.kind)):
        raise Refused(why)
    return found


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        (dossier, kind, keeps), done = asked_paper(connection, ask), done_in(connection, ask)
    made = dossier.official(kind, ask.site.council())
    values = {"row": dossier.row, "dossier": dossier, "kind": kind, "official": made}
    values |= {"paper": dossier.papers.get(issued_as(kind)), "seen": mark_of(made), "done": done}
    values |= {"keeps": keeps and not dossier.row["closed_on"], "signers": _signers(ask, dossier)}
    return show(ask, "supervision/paper.html", 400 if refusal else 200, refusal=refusal, **values)


def file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        dossier, kind, _ = asked_paper(connection, ask)
    type = "docx" if ask.query.get("as") == "docx" else "pdf"
    name, paper = f"{say(f'supervision.kind_{kind}')}.{type}", dossier.papers.get(kind)
    if paper and records.is_locked(paper) and (kept := getattr(paper, type)):
        return send_file(ask, kept, name)
    mark = say("supervision.copy" if dossier.is_locked(kind) else "supervision.draft")
    made = replace(dossier.official(kind, ask.site.council()), mark=mark, made_at=ask.now)
    if paper and paper.day:
        made = replace(made, number=paper.notation, day=paper.day.isoformat())
    return download(ask, make_file(MAKERS[type], made), name)


def hand_in(ask: Ask) -> Response:
    try:
        with ask.site.office.connect() as connection:
            if was_sent(connection, ask):
                return ask.go(asked_paper(connection, ask).path)
            found, made = _approved(connection, ask)
        files = typeset(ask.site.office, ask.site.doors.settings, made, make_file)
        act_once(ask, lambda c: _submit(c, ask, *files))
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(found.path)


def _signers(ask: Ask, dossier: Dossier) -> dict[str, Signer]:
    """The delegation's head and deputies sign for it, the presidium for the Standing Committee."""
    presidium = signers_in(ask.site.at_hand())
    own = {}
    for one in (it for it in dossier.people if it["rank"] != "member"):
        # Others can't open the page for signing, and sign in ink.
        person = one["person"] if one["person"] in presidium else ""
        own[one["person"]] = Signer(
            "chair", say(f"supervision.as_{one['rank']}"), one["name"], person
        )
    return own | {f"standing:{id}": it for id, it in presidium.items()}


def _approved(connection: Connection, ask: Ask) -> tuple[Asked, Official]:
    """Return the paper, if its words are still those that were read."""
    found = own_draft(connection, ask, complete=True)
    made = found.dossier.official(found.kind, ask.site.council())
    if mark_of(made) != ask.form.get("seen"):
        raise Refused("supervision.changed_since")
    if not (signer := _signers(ask, found.dossier).get(ask.form.get("signer", ""))):
        raise Refused("report.no_signer")
    return found, replace(made, signers=(signer,), mark=paper_mark(ask), made_at=ask.now)


def _submit(c: Change, ask: Ask, pdf: str, docx: str) -> int:
    found, made = _approved(c.connection, ask)
    locked = Submission(
        subject=f"supervision:{found.dossier.row['id']}:{found.kind}",
        series=found.kind.value,
        title=made.title[0].lower() + made.title[1:],
        place=made.place,
        link=found.path,
        pdf=pdf,
        docx=docx,
        signers=made.signers,
        recipients=made.recipients,
    )
    paper = submit(c, locked, c.by.actor)
    issuing.fix(c, found.dossier, found.kind, paper)
    return paper
