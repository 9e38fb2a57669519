"""One person's page: mandate, posts, contact details, card and account."""

import logging
from typing import Any

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.accounts.management import account_context
from office.council.roster import queries, rules
from office.council.roster.contacts import Contact, protected_people, save_contacts
from office.council.roster.directory import DirectoryEntry, load_directory
from office.council.roster.forms import ContactForm, MoveForm
from office.council.roster.partings import list_partings
from office.council.roster.paths import person_path
from office.council.roster.permissions import KEEPERS
from office.council.roster.tables import Mandate, MandateDetail, details, mandates
from office.council.roster.views import undoable
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.derived_columns import text_key
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.roles import ADMINISTRATOR
from office.kit.shortcuts import or_404

log = logging.getLogger(__name__)


def detail(
    request: PageRequest, rejected_move: MoveForm | None = None, error: UserError | None = None
) -> Response:
    """Show a person's page, or save their contact details.

    `rejected_move` is a refused form for moving them between committees, to show with `error`.
    """
    person = request.path["person"]
    try:
        context = _mandate_context(request, person)
        parted = list_partings(request.db, person)
    except SQLAlchemyError:  # accounts must be manageable even then
        log.warning("the roster could not be read")
        context, parted = {}, []
    on_roster = [person] if context or parted else []  # a parting may take their only mandate
    entry = or_404(load_directory(request, request.today, *on_roster).get(person))
    editable = _may_edit_contact(request, entry, context.get("mandate"))
    if request.form and not editable:
        raise UserError("roster.contact_protected")
    form = ContactForm(request.user.language, request.form or None, entry.contact._asdict())

    def save(tx: Change, form: ContactForm) -> int:
        save_contacts(tx, {person: Contact(**form.data)}, request.site.auth.settings.language)
        return True

    if save_form(request, lambda _: form, save):
        return request.redirect(f"{person_path(person)}?saved")
    manages = entry.account and request.user.may(ADMINISTRATOR)
    listed = person in request.site.council_session().people
    return render_form(
        request,
        rejected_move or form,
        "roster/person.html",
        refusal=error,
        contact_form=form,
        rejected_move=rejected_move,
        moving=request.query.get("open") == "move",
        entry=entry,
        editable=editable,
        keeps=request.user.may(KEEPERS),
        managed=account_context(request, person) if manages else None,
        card_session=request.site.sessions.schedule().council if listed else None,
        contact_saved="saved" in request.query,
        today=request.today,
        partings=[parting for parting in parted if not parting.rejoined],
        **context,
    )


def move_form(request: PageRequest, mandate: Mandate, data: dict[str, str]) -> MoveForm:
    form = MoveForm(request.user.language, data or None)
    form.first, form.last = mandate.first_day, mandate.last_day
    day = rules.clamp(form.day.data or request.today, form.first, form.last)
    held = queries.delegates_on(request.db, day)[mandate.person].committees
    bodies = queries.body_kinds(request.db, day)
    committees = sorted((name for name in bodies if bodies[name] == "committee"), key=text_key)
    form.source.choices = {name: name for name in held}
    form.body.choices = {name: name for name in committees if [name] != held}
    if not data:
        form.day.data = day
        for field in (form.source, form.body):
            if len(field.choices) == 1:
                (field.data,) = field.choices
    return form


def _may_edit_contact(request: PageRequest, entry: DirectoryEntry, mandate: Mandate | None) -> bool:
    """Return whether the user may change a person's contact details.

    Administrators may change anybody's, and everybody their own. Others may change those of a
    present or future delegate who is not protected.
    """
    if request.user.may(ADMINISTRATOR) or entry.person == request.session.person:
        return True
    is_delegate = entry.is_delegate or bool(mandate and mandate.first_day > request.today)
    return is_delegate and not protected_people(request, [entry.person])


def _mandate_context(request: PageRequest, person: str) -> dict[str, Any]:
    """Return the template values of the requested mandate, or else of the last that has begun."""
    query = select(mandates).filter_by(person=person).order_by(mandates.c.first_day.desc())
    theirs = fetch_all(request.db, Mandate, query)
    if not theirs:
        return {}
    wanted = parse_id(request.query.get("mandate", ""))
    latest = next((each for each in theirs if each.first_day <= request.today), theirs[-1])
    mandate = next((each for each in theirs if each.id == wanted), latest)
    day = rules.clamp(request.today, mandate.first_day, mandate.last_day)
    dated = select(details).filter_by(mandate=mandate.id).order_by(*details.c["field", "first_day"])
    return {
        "mandate": mandate,
        "other_mandates": [each for each in theirs if each != mandate],
        "delegate": queries.delegates_on(request.db, day)[person],
        "term": queries.term_on(request.db, mandate.first_day),
        "posts": queries.posts_during(request.db, mandate),
        "suspensions": queries.suspensions_during(request.db, mandate),
        "details": fetch_all(request.db, MandateDetail, dated),
        "move_form": move_form(request, mandate, {}),
        "done": undoable(request),
    }
