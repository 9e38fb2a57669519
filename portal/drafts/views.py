"""The drafts that are open for comment, their articles, and the form for a comment."""

from functools import partial

from starlette.responses import Response

from hub.errors import UserError
from hub.web.download import file_response
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.public.consultations import comments, public, queries
from office.public.consultations.outcomes import Outcomes, describe_fate
from office.public.consultations.queries import Consultation
from office.public.consultations.rules import Part
from office.public.consultations.summary import FILE_NAME
from office.public.consultations.track import TRACK
from office.public.publishing.resolutions.comparison import text_of
from office.sessions.documents.redaction.outbound import outbound_content
from portal.council.layout import render_page
from portal.council.paging import Paged
from portal.kit.forms import FieldError, form_key, read_content
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest
from portal.receipts.rendering import receipt


def index(request: PortalRequest) -> Response:
    listed = public.listed(request.db)
    current = [entry for entry in listed[::-1] if entry.closes >= request.today]
    past = Paged(request, [entry for entry in listed if entry.closes < request.today])
    return _page(request, "index", current=current, past=past)


def draft(request: PortalRequest) -> Response:
    consultation = _get_consultation(request)
    parts = queries.parts_of(request.db, consultation.id)
    outcome = Outcomes(request.db, request.now).of(consultation)
    counts, files = (
        public.comment_counts(request.db, consultation.id),
        queries.summary_of(request.db, consultation),
    )
    fates = outcome.fates(parts) if outcome else {}
    return _page(
        request,
        "draft",
        it=consultation,
        parts=parts,
        outcome=outcome,
        counts=counts,
        summary=files,
        fates=fates,
    )


def article(request: PortalRequest) -> Response:
    consultation = _get_consultation(request)
    parts = queries.parts_of(request.db, consultation.id)
    part = or_404(queries.by_key(parts).get(request.path["part"]))
    paged = Paged(request, public.comments_on(request.db, consultation.id, part.key))
    outcome = Outcomes(request.db, request.now).of(consultation)
    fate = outcome.fates(parts).get(part.key) if outcome else None
    return _page(
        request, "article", it=consultation, part=part, paged=paged, outcome=outcome, fate=fate
    )


def form(request: PortalRequest, refusal: UserError | None = None) -> Response:
    consultation, part = _get_part(request)
    values = {
        "it": consultation,
        "part": part,
        "key": form_key(request),
        "track": TRACK,
        "refusal": refusal,
    }
    return _page(request, "form", status_of(refusal) if refusal else 200, **values)


def send(request: PortalRequest) -> Response:
    consultation, part = _get_part(request)
    named = "yes" if request.form.get("named") else ""
    record = partial(comments.receive, consultation=consultation.id, part=part.key)
    try:
        content = read_content(request, named=named)
        if named and not content.name:
            raise FieldError("name", "drafts.need_name")
        submission = request.portal.intake.submit(request, TRACK.name, content, record, series=True)
    except UserError as error:
        return form(request, error)
    return receipt(request, submission)


def summary(kind: str, request: PortalRequest) -> Response:
    files = or_404(queries.summary_of(request.db, _get_consultation(request)))
    digest = files.source if kind == "pdf" else files.docx
    assert digest is not None  # both files are stored when the summary is published
    content = outbound_content(request.office, request.settings, digest)
    return file_response(content, f"{FILE_NAME}.{kind}", inline=kind == "pdf")


def _get_consultation(request: PortalRequest) -> Consultation:
    return or_404(public.consultation(request.db, parse_id(request.path["id"])))


def _get_part(request: PortalRequest) -> tuple[Consultation, Part]:
    consultation = _get_consultation(request)
    parts = queries.by_key(queries.parts_of(request.db, consultation.id))
    return consultation, or_404(parts.get(request.path["part"]))


def _page(request: PortalRequest, template: str, status: int = 200, **values: object) -> Response:
    helpers = {
        "name_of": partial(queries.name_of, request.language),
        "describe_fate": partial(describe_fate, request.language),
        "text_of": text_of,
    }
    return render_page(request, f"drafts/{template}.html", status, **helpers | values)
