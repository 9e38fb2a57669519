"""The list of consultations, and the pages on which the Office prepares and publishes one."""

from datetime import timedelta
from functools import partial

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.sitting.terms import distinct_names
from hub.web.requests import PageRequest
from office.decisions.record.resolutions.sources import version_of
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights.actors import covers
from office.kit.rights.tables import unit
from office.kit.tabular.cells import format_value
from office.public.consultations import drafts, operations, queries
from office.public.consultations.access import PATH, get_consultation, is_organizer, visible
from office.public.consultations.forms import DetailsForm, NewForm
from office.public.consultations.queries import Consultation
from office.public.consultations.rules import USUAL_DAYS
from office.public.consultations.today import open_work
from office.text.privacy.detection import require_confirmation


def page(request: PageRequest, template: str, **values: object) -> Response:
    shared = {
        "name_of": partial(queries.name_of, request.user.language),
        "written": format_value,
        "today": request.today,
        "organizer": is_organizer(request),
        "typed": request.form,
    }
    return render(request, f"consultations/{template}.html", **shared | values)


def index(request: PageRequest) -> Response:
    listed = queries.consultations_where(request.db, visible(request))
    work = {row.id: row for row in open_work(request)}
    return page(request, "list", listed=listed, work=work)


def new(request: PageRequest) -> Response:
    site, t = request.site, partial(text, request.user.language)
    defaults = None if request.form else {"closes": request.today + timedelta(days=USUAL_DAYS)}
    form = NewForm(request.user.language, request.form or None, defaults)
    with site.office.connect() as connection:
        offered = drafts.on_offer(site, connection)
        form.today, form.unit.choices = request.today, _units(connection, request)
    sessions = site.sessions.schedule().outlines
    form.version.choices = {
        str(id): t(
            "consultations.offer",
            title=offer.title,
            number=offer.number,
            session=distinct_names(sessions)[offer.session],
        )
        for id, offer in offered.items()
    }
    if not (request.form and form.accepted()):
        return page(request, "new", form=form)
    version = offered[int(form.version.data)]
    details = _details(request, form, drafts.title_of(version))
    try:
        fragments = drafts.read_text(site.office, site.auth.settings, version)
        id = run_idempotent(
            request, lambda tx: operations.create(tx, version.id, details, fragments)
        )
    except UserError as error:
        return page(request, "new", form=form, refusal=error)
    return request.redirect(f"{PATH}/{id}/draft")


def edit(request: PageRequest) -> Response:
    """Show or save a consultation's details. Once it is public, personal data must be confirmed."""
    consultation = get_consultation(request.db, request)
    stored = {
        "title": consultation.title,
        "unit": str(consultation.unit or ""),
        "closes": consultation.closes,
    }
    form = DetailsForm(
        request.user.language, request.form or None, stored | {"about": consultation.about}
    )
    form.today, form.unit.choices = (
        request.today,
        _units(request.db, request, consultation.unit),
    )
    words = [form.title.data, form.about.data] if consultation.published_at and request.form else []
    if not (request.form and form.accepted()):
        return page(request, "edit", consultation=consultation, form=form, words=words)
    try:
        require_confirmation(words, request.form)
        with change(request.site.office, request.acting_user, request.now) as tx:
            details = _details(request, form, form.title.data)
            operations.update(tx, get_consultation(tx.connection, request), details)
    except UserError as error:
        return page(
            request, "edit", consultation=consultation, form=form, words=words, refusal=error
        )
    return request.redirect(f"{PATH}/{consultation.id}/draft")


def _units(
    connection: Connection, request: PageRequest, current: int | None = None
) -> dict[str, str]:
    """Return the units that can be the drafter: those that exist today, and the `current` one."""
    query = select(*unit.c["id", "name"]).where(
        covers(unit, request.today) | (unit.c.id == current)
    )
    return {str(id): name for id, name in connection.execute(query.order_by(unit.c.name_order))}


def _details(request: PageRequest, form: NewForm | DetailsForm, title: str) -> operations.Details:
    """Return a form's details. Without a unit, the council is named as the drafter."""
    return operations.Details(
        title=title,
        unit=parse_id(form.unit.data) or None,
        drafter=form.unit.format(form.unit.data) or request.site.council(),
        closes=form.closes.data,
        about=form.about.data,
    )


def draft(request: PageRequest, refusal: UserError | None = None) -> Response:
    consultation = get_consultation(request.db, request)
    parts, words = (
        queries.parts_of(request.db, consultation.id),
        _public_words(request.db, consultation),
    )
    version = version_of(request.db, consultation.version)
    office, settings = request.site.office, request.site.auth.settings
    from_pages = (
        version
        and not consultation.published_at
        and not drafts.read_word(office, settings, version)
    )
    values = {
        "consultation": consultation,
        "parts": parts,
        "words": words,
        "refusal": refusal,
        "gaps": drafts.gaps_of(parts),
        "from_pages": from_pages,
    }
    return page(request, "draft", **values)


def act(request: PageRequest) -> Response:
    action = request.form.get("act", "")

    def work(tx: Change) -> int:
        consultation = get_consultation(tx.connection, request)
        if action == "publish":
            _check_publication(tx.connection, request, consultation)
        STEPS[action](tx, consultation)
        return consultation.id

    if action not in STEPS:
        raise NotFound
    if action == "publish":
        _refuse_private(request)
    try:
        id = run_idempotent(request, work)
    except UserError as error:
        return draft(request, error)
    return request.redirect(PATH if action == "delete" else f"{PATH}/{id}")


def _refuse_private(request: PageRequest) -> None:
    """Refuse a draft that belongs to a closed sitting or to a deleted session."""
    consultation = get_consultation(request.db, request)
    if drafts.is_private(request.site, consultation.session, consultation.item):
        raise UserError("consultations.not_public")


def _check_publication(
    connection: Connection, request: PageRequest, consultation: Consultation
) -> None:
    """Refuse a text that changed after it was read, or has unconfirmed personal data or gaps."""
    words = _public_words(connection, consultation)
    if request.form.get("seen") != fingerprint_of(words):
        raise UserError("changed_meanwhile")
    require_confirmation(words, request.form)
    gaps = drafts.gaps_of(queries.parts_of(connection, consultation.id))
    if gaps and not (consultation.published_at or request.form.get("with_gaps")):
        raise UserError("consultations.gaps_unconfirmed")


def _public_words(connection: Connection, consultation: Consultation) -> list[str]:
    return [
        consultation.title,
        consultation.about,
        *(fragment.text for fragment in queries.fragments_of(connection, consultation.id)),
    ]


def edit_part(request: PageRequest) -> Response:
    """Correct one part before publication: a scan's misreadings, or personal data."""
    index, refusal = parse_id(request.path["number"]) - 1, None
    consultation = get_consultation(request.db, request)
    parts = queries.parts_of(request.db, consultation.id)
    if not 0 <= index < len(parts):
        raise NotFound

    def save(tx: Change) -> int:
        if request.form.get("seen") != fingerprint_of(
            queries.parts_of(tx.connection, consultation.id)
        ):
            raise UserError("changed_meanwhile")
        words = request.form.get("text", "")
        operations.rewrite_part(tx, get_consultation(tx.connection, request), index, words)
        return consultation.id

    if request.form:
        try:
            return request.redirect(f"{PATH}/{run_idempotent(request, save)}/draft")
        except UserError as error:
            refusal = error
    values = {
        "consultation": consultation,
        "parts": parts,
        "part": parts[index],
        "refusal": refusal,
    }
    return page(request, "part", **values)


STEPS = {
    "publish": operations.publish,
    "withdraw": operations.withdraw,
    "delete": operations.delete,
}
