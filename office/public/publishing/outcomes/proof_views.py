"""The page on which a clerk chooses the reports' files that go public with a thing."""

from collections.abc import Mapping

from sqlalchemy import Connection, select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.casework.petitions.answering.evidence import EVIDENCE as OF_ANSWERS
from office.casework.petitions.tables import petitions
from office.casework.tasks.doing.evidence import evidence_of
from office.decisions.record.resolutions.text.fragments import tidy
from office.kit.files.attachments import AttachmentPanel
from office.kit.files.evidence import send_attachment
from office.kit.files.tables import AttachedFile
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.public.publishing.editions import count_change
from office.public.publishing.kinds import kinds
from office.public.publishing.outcomes.proofs import FIT, public_copy
from office.public.publishing.outcomes.tables import proofs
from office.public.publishing.outcomes.work import last_reports
from office.public.publishing.panel import ONE
from office.public.publishing.personal_passages import passages_of_file
from office.public.publishing.petitions.drafts import GIVEN
from office.public.publishing.petitions.shapes import PETITIONS
from office.text.privacy.detection import require_confirmation
from office.text.privacy.reporters import mask_personal_data

PATH = f"{ONE}/evidence"
LONGEST_TITLE = 160
MOST_NEW = 20  # in one press: cleaning a photo takes up to a second


class ProofChoices:
    """The files of the reports and answers that a thing shows, and those that are chosen.

    `papers` has each report's or answer's title, number and files.
    """

    def __init__(self, request: PageRequest) -> None:
        kind = kinds().get(request.path["kind"])
        offers = kind.offers(request) if kind else ()
        draft = or_404(
            next((offer.draft for offer in offers if offer.key == request.path["key"]), None)
        )
        self.title, self.back = draft.title, ONE.format(**request.path)
        answered = request.path["kind"] == PETITIONS
        tasks = [entry for entry in getattr(draft.content, "tasks", ()) if entry.report]
        last = last_reports(request.db, [entry.id for entry in tasks])
        self.papers = _answers_with_files(request.db, request.path["key"]) if answered else []
        for task in tasks:
            files = list(evidence_of(request.db, [last[task.id].id]))
            self.papers.append((task.title, task.report.notation, files))
        self.files = [file for *_, files in self.papers for file in files]
        self.is_offered = proofs.c.attachment.in_([file.id for file in self.files])
        rows = request.db.execute(select(proofs).where(self.is_offered))
        self.chosen = {row.attachment: row for row in rows}


def _answers_with_files(
    connection: Connection, code: str
) -> list[tuple[str, str, list[AttachedFile]]]:
    """Return the body, number and attachments of each answer to a petition."""
    own = select(petitions.c.id).filter_by(code=code).scalar_subquery()
    given = connection.execute(GIVEN.filter_by(petition=own)).all()
    return [(row.body, row.notation, list(OF_ANSWERS.of(connection, [row.id]))) for row in given]


def choose(
    request: PageRequest,
    error: UserError | None = None,
    passages: Mapping[int, Mapping[str, int]] | None = None,
) -> Response:
    offered = ProofChoices(request)
    ticked = (
        request.form_lists.get("file", ()) if error else [str(entry) for entry in offered.chosen]
    )
    return render(
        request,
        "outcomes/proofs.html",
        refusal=error,
        offered=offered,
        ticked=ticked,
        passages=passages or {},
        typed=request.form,
        fit=FIT,
        size=AttachmentPanel.size,
        longest=LONGEST_TITLE,
    )


def save(request: PageRequest) -> Response:
    """Save the ticked files as the public proofs, in place of the earlier choice."""
    offered, ticked = ProofChoices(request), request.form_lists.get("file", ())
    wanted = [file for file in offered.files if str(file.id) in ticked]
    passages: dict[int, dict[str, int]] = {}
    try:
        if sum(row.id not in offered.chosen for row in wanted) > MOST_NEW:
            raise UserError("outcomes.too_many_proofs", limit=MOST_NEW)
        rows = [_proof_values(request, offered, row) for row in wanted]
        office, settings = request.site.office, request.site.auth.settings
        passages = {
            file.id: passages_of_file(office, settings, file.file)
            for file in wanted
            if file.type == "pdf" and file.id not in offered.chosen
        }
        require_confirmation([text for found in passages.values() for text in found], request.form)
    except UserError as error:
        return choose(request, error, passages)
    with write(request.site.office) as connection:
        connection.execute(proofs.delete().where(offered.is_offered))
        if rows:
            connection.execute(proofs.insert(), rows)
        count_change(connection)
    return request.redirect(offered.back)


def show_file(request: PageRequest) -> Response:
    return send_attachment(request, ProofChoices(request).files)


def _proof_values(
    request: PageRequest, offered: ProofChoices, attached: AttachedFile
) -> dict[str, object]:
    title = mask_personal_data(
        within(tidy(request.form.get(f"title-{attached.id}", "")), LONGEST_TITLE)
    )
    if attached.type not in FIT:
        raise UserError("outcomes.unfit_proof", name=attached.name)
    if not title:
        raise UserError("outcomes.title_needed", name=attached.name)
    stored, site = offered.chosen.get(attached.id), request.site
    file = (
        stored.file
        if stored
        else public_copy(
            site.office, site.auth.settings, attached, request.now, request.user.language
        )
    )
    return {"attachment": attached.id, "title": title, "file": file}
