"""The page of one paper: read it, take its file, and submit it for signing."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from msgspec.structs import replace

from hub.meeting.base import NotFound, UserError
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.fingerprints import fingerprint_of
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.official.document import Signer
from office.official.files import MAKERS
from office.outgoing.letters import typeset, with_symbol
from office.outgoing.operations import Submission, give_back, submit
from office.outgoing.series import own_series
from office.petitions.report.submission import signers_for
from office.registers.books import paper_mark
from office.signing.issuing import load_issuing
from office.supervision import hooks, store
from office.supervision.actions import action_summary
from office.supervision.dossier import dossier_of, issued_as, say
from office.supervision.permissions import PATH, get_supervision, holds, managed_by, worked_on_by
from office.supervision.rules import Kind
from office.tasks.doing.drafts import get_reports
from office.tasks.rules import Source, Status

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.official.document import Official
    from office.supervision.dossier import Dossier


class PaperContext(NamedTuple):
    dossier: Dossier
    kind: Kind
    keeps: bool

    @property
    def path(self) -> str:
        return f"{PATH}/{self.dossier.row['id']}/papers/{self.kind}"


def get_paper(connection: Connection, request: PageRequest) -> PaperContext:
    """A draft is for the delegation; an issued paper for everybody inside."""
    row, actor = get_supervision(connection, request), actor_of(request)
    if request.path["kind"] not in tuple(Kind):
        raise NotFound
    dossier, kind = dossier_of(connection, row, request.today), Kind(request.path["kind"])
    paper = dossier.papers.get(issued_as(kind))
    if not ((paper and paper.day) or holds(connection, row["id"], worked_on_by(actor))):
        raise NotFound
    return PaperContext(dossier, kind, holds(connection, row["id"], managed_by(actor)))


def get_editable_draft(
    connection: Connection, request: PageRequest, *, complete: bool = False
) -> PaperContext:
    paper_context = get_paper(connection, request)
    if not paper_context.keeps or (complete and paper_context.kind is Kind.OUTLINE):
        raise NotFound
    store.check_open(paper_context.dossier.row)
    if paper_context.dossier.is_locked(paper_context.kind):
        raise UserError("supervision.locked")
    if complete and (reason := paper_context.dossier.lacks(paper_context.kind)):
        raise UserError(reason)
    return paper_context


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        (dossier, kind, keeps), done = (
            get_paper(connection, request),
            action_summary(connection, request),
        )
    official = dossier.official(kind, request.site.council())
    values = {"row": dossier.row, "dossier": dossier, "kind": kind, "official": official}
    values |= {
        "paper": dossier.papers.get(issued_as(kind)),
        "seen": fingerprint_of(official),
        "done": done,
    }
    own = dossier.papers.get(kind)
    submitted = own.outgoing if own and dossier.is_locked(kind) else None
    values |= {
        "issuing": load_issuing(request, submitted) if submitted else None,
        "keeps": keeps and not dossier.row["closed_on"],
        "signers": _signers(request, dossier),
    }
    return render(request, "supervision/paper.html", refusal=refusal, **values)


def file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        dossier, kind, _ = get_paper(connection, request)
    return _send_paper(
        request, dossier, kind, "docx" if request.query.get("as") == "docx" else "pdf"
    )


def notice_of_task(request: PageRequest) -> Response:
    """Send the issued notice to a body that it asks for a report."""
    with request.site.office.connect() as connection:
        hold = get_reports(request, connection).who.hold
        source, _, id = hold.task["subject"].partition(":")
        if source != Source.OUTLINE or hold.lost or hold.task["status"] == Status.WITHDRAWN:
            raise NotFound
        dossier = dossier_of(connection, store.read(connection, int(id)), request.today)
    notice = dossier.papers.get(Kind.NOTICE)
    if not (notice and notice.day):
        raise UserError("supervision.no_valid_notice")
    return _send_paper(request, dossier, Kind.NOTICE, "pdf")


def _send_paper(request: PageRequest, dossier: Dossier, kind: Kind, type: str) -> Response:
    name, paper = f"{say(f'supervision.kind_{kind}')}.{type}", dossier.papers.get(kind)
    if paper and store.is_locked(paper) and (kept := getattr(paper, type)):
        return send_file(request, kept, name)
    mark = say("supervision.copy" if dossier.is_locked(kind) else "supervision.draft")
    official = replace(
        dossier.official(kind, request.site.council()), mark=mark, made_at=request.now
    )
    if paper and paper.day:
        official = replace(official, number=paper.notation, day=paper.day.isoformat())
    return download(request, make_file(MAKERS[type], official), name)


def submit_paper(request: PageRequest) -> Response:
    try:
        with request.site.office.connect() as connection:
            if is_resubmission(connection, request):
                return request.redirect(get_paper(connection, request).path)
            paper_context, official = _approved(connection, request)
        printed = with_symbol(request.site.office, official, own_series(paper_context.kind.value))
        files = typeset(request.site.office, request.site.auth.settings, printed, make_file)
        run_idempotent(request, lambda tx: _submit(tx, request, *files))
    except UserError as error:
        return page(request, error)
    return request.redirect(paper_context.path)


def take_back(request: PageRequest) -> Response:
    """Make a submitted paper a draft again. Once it has a number, the register annuls it."""

    def work(tx: Change) -> str:
        context = get_paper(tx.connection, request)
        paper = context.dossier.papers.get(issued_as(context.kind))
        if not (context.keeps and paper and paper.outgoing):
            raise NotFound
        if request.form.get("seen") != str(paper.outgoing):
            raise UserError("outgoing.moved_on")
        give_back(tx, paper.outgoing, say("supervision.why_taken_back"))
        return context.path

    try:
        return request.redirect(str(run_idempotent(request, work)))
    except UserError as error:
        return page(request, error)


def _signers(request: PageRequest, dossier: Dossier) -> dict[str, Signer]:
    """The delegation's head and deputies sign for it, the presidium for the Standing Committee."""
    presidium = signers_for(request)
    own = {}
    for row in (entry for entry in dossier.people if entry["rank"] != "member"):
        # Others can't open the page for signing, and sign in ink.
        person = row["person"] if row["person"] in presidium else ""
        own[row["person"]] = Signer("chair", dossier.say(f"as_{row['rank']}"), row["name"], person)
    return own | {f"standing:{id}": signer for id, signer in presidium.items()}


def _approved(connection: Connection, request: PageRequest) -> tuple[PaperContext, Official]:
    """Return the paper, if its words are still those that were read."""
    paper_context = get_editable_draft(connection, request, complete=True)
    official = paper_context.dossier.official(paper_context.kind, request.site.council())
    if fingerprint_of(official) != request.form.get("seen"):
        raise UserError("supervision.changed_since")
    if paper_context.kind is Kind.NOTICE:
        status = store.load_status(connection, request.today, paper_context.dossier.row["id"])
        if error := store.short_notice(connection, status, request.user.language):
            raise error
    if not (signer := _signers(request, paper_context.dossier).get(request.form.get("signer", ""))):
        raise UserError("report.no_signer")
    return paper_context, replace(
        official, signers=(signer,), mark=paper_mark(request), made_at=request.now
    )


def _submit(tx: Change, request: PageRequest, pdf: str, docx: str) -> int:
    paper_context, official = _approved(tx.connection, request)
    locked = Submission(
        subject=f"supervision:{paper_context.dossier.row['id']}:{paper_context.kind}",
        series=own_series(paper_context.kind.value),
        title=official.title[0].lower() + official.title[1:],
        place=official.place,
        link=paper_context.path,
        pdf=pdf,
        docx=docx,
        signers=official.signers,
        recipients=official.recipients,
    )
    paper = submit(tx, locked, tx.by.actor)
    hooks.fix(tx, paper_context.dossier, paper_context.kind, paper)
    return paper


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    source, _, key = paper.subject.partition(":")
    if source != "supervision":
        return None
    with request.site.office.connect() as connection:
        takes_part = holds(connection, int(key.partition(":")[0]), worked_on_by(actor_of(request)))
    return paper.link if takes_part else None
