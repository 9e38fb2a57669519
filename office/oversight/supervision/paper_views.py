"""Records a supervision's paper that was issued elsewhere, and lets a body download the notice.

Such a paper has a typed number, and none from the outgoing register.
"""

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks.doing.drafts import get_reports
from office.casework.tasks.rules import Source, Status
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.subjects import Subject
from office.oversight.supervision import hooks, store
from office.oversight.supervision.dossier import Dossier, dossier_of
from office.oversight.supervision.forms import IssuedForm
from office.oversight.supervision.issuers import usual_issuer
from office.oversight.supervision.permissions import get_supervision, managed_by
from office.oversight.supervision.rules import Kind, paper_subject
from office.papers.outgoing.series import check_typed_number, series_of
from office.papers.paperwork.drafts import paper_path, say
from office.sessions.documents.redaction.outbound import send_outbound
from office.text.official.files import official_pdf


def subject_of(request: PageRequest) -> str:
    """Return the key of the paper in the address, such as `supervision:3:plan`."""
    return paper_subject(parse_id(request.path["id"]), _get_kind(request))


def redirect_to_paper(request: PageRequest) -> Response:
    return request.redirect(paper_path(subject_of(request)))


def _get_kind(request: PageRequest) -> Kind:
    if request.path["kind"] not in tuple(Kind):
        raise NotFound
    return Kind(request.path["kind"])


def _get_dossier(connection: Connection, request: PageRequest) -> Dossier:
    """Return the dossier of the open supervision in the address, if the user manages it."""
    supervision = get_supervision(connection, request, managed_by(actor_of(request)))
    store.check_open(supervision)
    return dossier_of(connection, supervision, request.today)


def _get_ready_dossier(connection: Connection, request: PageRequest, kind: Kind) -> Dossier:
    """Return that dossier, or refuse if its paper is not ready to be given a typed number."""
    dossier = _get_dossier(connection, request)
    if reason := dossier.numbering_refusal(connection, kind):
        raise UserError(reason)
    return dossier


def record(request: PageRequest) -> Response:
    """Take the number and day of a paper that was issued outside the register."""
    kind, form = _get_kind(request), IssuedForm(request.user.language, request.form or None)

    def save(tx: Change) -> bool | None:
        dossier = _get_ready_dossier(tx.connection, request, kind)
        series = series_of(usual_issuer(dossier.supervision), kind)
        try:
            check_typed_number(tx.connection, series, form.notation.data, form.day.data)
        except UserError as error:
            form.notation.errors = [text(form.language, error.reason, **error.values)]
            return None
        hooks.store_words(tx, dossier, kind, None)
        hooks.note_issue(tx, dossier.supervision.id, kind, **form.data, owner=tx.by.actor)
        return True

    if request.form and form.accepted():
        if form.data["day"] > request.today:
            form.fields["day"].errors = [text(request.user.language, "supervision.day_to_come")]
        elif run_idempotent(request, save):
            return request.redirect(paper_path(subject_of(request)))
    supervision = _get_ready_dossier(request.db, request, kind).supervision
    return render(request, "supervision/issued.html", row=supervision, kind=kind, form=form)


def unrecord(request: PageRequest) -> Response:
    """Take back a typed number. A number from the register is annulled there instead."""
    kind = _get_kind(request)

    def take_back(tx: Change, _: str) -> None:
        dossier = _get_dossier(tx.connection, request)
        paper = dossier.papers.get(kind)
        if not (paper and paper.is_typed):
            raise NotFound
        hooks.note_annulment(tx, dossier.supervision.id, kind, paper.notation)

    about = _get_dossier(request.db, request).supervision.title
    subjects = [subject_of(request)]
    return confirm_action(
        request, "supervision.unrecord", about, take_back, needs_reason=False, subjects=subjects
    )


def notice_of_task(request: PageRequest) -> Response:
    """Send the issued notice, or its correction, to a body that it asks for a report."""
    role = get_reports(request, request.db).who.role
    subject = Subject.parse(role.task.subject)
    if subject.kind != Source.OUTLINE or role.lost or role.task.status == Status.WITHDRAWN:
        raise NotFound
    dossier = dossier_of(request.db, store.load_supervision(request.db, subject.id), request.today)
    if not dossier.is_issued(Kind.NOTICE):
        raise UserError("supervision.no_valid_notice")
    paper = dossier.paper(request.db, Kind.NOTICE, request.site.council())
    edition = paper.edition and paper.edition.current
    name = f"{say('outgoing.type_notice')}.pdf"
    if edition and edition.pdf:
        return send_outbound(request, edition.pdf, name)
    copy = replace(paper.official, mark=say("paperwork.copy"), made_at=request.now)
    return download(request, make_file(official_pdf, copy), name)
