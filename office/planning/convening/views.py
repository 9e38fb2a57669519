"""The clerk's pages for reviewing a notice, mailing a trial copy and sending it."""

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.meeting.conditions import has_begun
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.formats import format_weekday
from office.kit.jobs import enqueue
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS
from office.kit.subjects import Subject
from office.papers.outgoing.queries import is_entered
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.signing.issuing import chosen_path, load_chosen
from office.planning.convening import mail, queries, registration
from office.planning.convening.amending import why_unsendable
from office.planning.convening.draft import as_edited, paper_of
from office.planning.convening.forms import DetailsForm
from office.planning.convening.paper import (
    FILE_NAME,
    docx_arguments,
    make_copies,
    notice_docx,
    usual_text,
)
from office.planning.convening.placeholders import event_heading, fill, values_of
from office.planning.convening.rules import AgendaEntry, Summons, events_of, readiness
from office.planning.convening.session_deadlines import documents_due, notice_due
from office.sessions.documents.dossiers.folders import Folder, documents_in, folders_of, partly_sent
from office.sessions.documents.dossiers.paths import widen_path
from office.sessions.members.mail import Delivery, Mailing, addresses
from office.sessions.members.rules import Delegate, roster_of
from office.sessions.session.access import SessionContext, get_session, require_unchanged
from office.sessions.session.agenda import renumber
from office.text.official.document import DOTS

# The copy that is signed has room for a pen where the others have a name.
BLANK_DELEGATE = Delegate(id="", name=DOTS, listed=DOTS, group=DOTS)


class ItemStatus(NamedTuple):
    entry: AgendaEntry
    day: date | None
    issued: int
    total: int
    state: str
    days_late: int | None


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    roster = roster_of(context.meeting)
    issuing = load_chosen(request, outgoing.c.subject == f"{queries.SUBJECT}{context.number}")
    summons = draft(request.db, request, context)
    if summons is None or not roster:
        return render(request, "convening/unready.html", held=context, issuing=issuing)
    values: dict[str, Any] = _before_sending(request, context, summons)
    issue = queries.issue_of(request.db, context.number)
    unchanged = issue if issue and issue.summons == summons else None
    delivery = _delivery(request, unchanged, roster)
    values |= {"summons": summons, "issue": issue, "roster": roster, "delivery": delivery}
    values |= {
        "changed": issue and not unchanged,
        "joined": issue and issue.roster != tuple(roster),
    }
    values["issuing"] = issuing
    values["blanks"] = registration.blank_labels(request.user.language, summons.blanks)
    return render(request, "convening/front.html", held=context, refusal=refusal, **values)


def paper_page(request: PageRequest, paper: OutgoingPaper) -> str | None:
    """Return the page of a notice that is in the register only to get its number.

    Return None for any other paper: `paperwork` shows a notice that is signed here.
    """
    if not (paper.subject.startswith(queries.SUBJECT) and is_entered(paper)):
        return None
    session = Subject.parse(paper.subject).id
    return chosen_path(paper) if request.user.roles_in(session) & ORGANIZERS else None


def send(request: PageRequest) -> Response:
    """Send the notice as the page showed it. A repeat reaches only those who have no letter."""
    context, today = get_session(request), request.today
    roster = roster_of(context.meeting)
    is_first = queries.issue_of(request.db, context.number) is None
    secret = queries.on_paper(request.db, context.number)
    try:
        if is_first:  # the desk may have dropped an item
            renumber(request.site, context.number, request.session.person, secret)
            context = get_session(request)
        with change(request.site.office, request.acting_user, request.now) as tx:
            summons = _require_draft(tx.connection, request, context)
            _require_sendable(tx.connection, request, context, summons)
            require_unchanged(request, summons)
            if summons.last_day < today:
                raise UserError("convening.over")
            sent = queries.issue_of(tx.connection, context.number)
            if sent is None or sent.summons != summons:
                registration.refuse_blanks(request.user.language, summons.blanks)
            issue = mail.publish(tx, context.number, summons, roster)
            settings = request.site.auth.settings
            mail.mailing(issue).send(tx.connection, settings, issue.occasion, roster, today)
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{context.path}/convening")


def register(request: PageRequest) -> Response:
    """Put the notice into the outgoing register, and offer its number."""
    context = get_session(request)
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            summons = _require_draft(tx.connection, request, context)
            _require_sendable(tx.connection, request, context, summons)
            registration.refuse_blanks(request.user.language, summons.blanks)
            proposed = queries.load_details(tx.connection, context.number, context.meeting)
            mail.store_details(tx, context.number, proposed)
            paper = registration.enter(tx, context.number, summons)
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{context.path}/convening?paper={paper}")


def trial(request: PageRequest) -> Response:
    context, person = get_session(request), request.session.person
    address = addresses(request.db).get(person)
    if address is None:
        return index(request, UserError("convening.own_address"))
    with write(request.site.office) as connection:
        summons = _require_draft(connection, request, context)
        args = mail.TrialArgs(context.number, summons, address, request.user.language)
        enqueue(connection, mail.TRIAL, args, owner=person)
    return request.redirect("/office/jobs")


def details(request: PageRequest) -> Response:
    context = get_session(request)
    form = _details_form(request.db, request, context)
    return render(request, "convening/details.html", held=context, form=form)


def save_details(request: PageRequest) -> Response:
    """Save the notice's details, and pass its signer on to its entry in the outgoing register."""
    context = get_session(request)
    with change(request.site.office, request.acting_user, request.now) as tx:
        stored = queries.load_details(tx.connection, context.number, context.meeting)
        form = _details_form(tx.connection, request, context)
        if form.accepted():
            typed = stored | form.data
            mail.store_details(tx, context.number, typed)
            registration.update_signer(tx, context.number, typed["signer"])
            return request.redirect(f"{context.path}/convening")
    return render(request, "convening/details.html", held=context, form=form)


def _details_form(
    connection: Connection, request: PageRequest, context: SessionContext
) -> DetailsForm:
    """Return the form for a notice's details, less those that submitting it has fixed."""
    stored = queries.load_details(connection, context.number, context.meeting)
    form = DetailsForm(request.user.language, request.form or None, stored)
    form.opening = next((event.day for event in events_of(context.meeting)), None)
    if registration.is_submitted(connection, context.number):
        for name in ("number", "day", "signer_post", "signer"):
            del form[name]
    return form


def preview(request: PageRequest) -> Response:
    context = get_session(request)
    summons = _require_draft(request.db, request, context)
    documents = queries.documents_for_all(request.db, context.number, context.meeting)
    return render(
        request,
        "convening/preview.html",
        200,
        held=context,
        **notice_context(request, summons, documents),
    )


def as_file(request: PageRequest) -> Response:
    """Download the notice for signing or, with `?person`, one delegate's copy for printing."""
    context, person = get_session(request), request.query.get("person", "")
    to = next(
        (delegate for delegate in roster_of(context.meeting) if delegate.id == person),
        BLANK_DELEGATE,
    )
    summons = _require_draft(request.db, request, context)
    documents = (
        queries.documents_for_all(request.db, context.number, context.meeting)
        if to is BLANK_DELEGATE
        else queries.documents_for(request.db, queries.as_delegate(person), context.number)
    )
    result = make_file(
        notice_docx, *docx_arguments(request.site.auth.settings, summons, to, documents)
    )
    return download(request, result, FILE_NAME)


def copies(request: PageRequest) -> Response:
    """Download one file with the copies of all whom no e-mail reaches, or with `?all` of all."""
    context = get_session(request)
    roster = roster_of(context.meeting)
    summons = _require_draft(request.db, request, context)
    issue = queries.issue_of(request.db, context.number)
    delivery = _delivery(request, issue if issue and issue.summons == summons else None, roster)
    recipients = [
        (
            delegate,
            queries.documents_for(request.db, queries.as_delegate(delegate.id), context.number),
        )
        for delegate in roster
        if "all" in request.query
        or delegate in delivery.unreached
        or delegate.id in delivery.troubles
    ]
    if not recipients:
        return request.redirect(f"{context.path}/convening")
    return download(
        request, make_copies(request.site.auth.settings, summons, recipients), FILE_NAME
    )


def _delivery(
    request: PageRequest,
    issue: queries.SentNotice | None,
    roster: Sequence[Delegate],
) -> Delivery:
    """Return how far a notice's letters have reached the delegates. With no `issue`, none have."""
    letters = mail.mailing(issue) if issue else Mailing(mail.LETTERS, 0)
    occasion = issue.occasion if issue else ""
    return letters.delivery(request.db, request.site.auth.settings, occasion, roster)


def notice_context(
    request: PageRequest, summons: Summons, documents: queries.VersionsByItem
) -> dict[str, object]:
    language = request.user.language
    facts, heading = values_of(summons, language, None), partial(event_heading, language)
    return {"summons": summons, "documents": documents, "said": facts, "heading_of": heading}


def draft(connection: Connection, request: PageRequest, context: SessionContext) -> Summons | None:
    """Return the notice as it would be sent now, with the clerk's edits. None if it has no date."""
    language = request.site.auth.settings.language
    summons = queries.draft_of(connection, context.number, context.meeting, request.today, language)
    return summons and as_edited(connection, context.number, summons)


def _require_draft(
    connection: Connection, request: PageRequest, context: SessionContext
) -> Summons:
    """Return the notice as it would be sent now, and refuse if the session has no date."""
    summons = draft(connection, request, context)
    if summons is None:
        raise UserError("convening.unready")
    return summons


def _require_sendable(
    connection: Connection, request: PageRequest, context: SessionContext, summons: Summons
) -> None:
    """Raise UserError while the mails would state another venue or time than the signed notice."""
    notice = paper_of(connection, context.number, summons)
    if why := why_unsendable(connection, notice, request.user.language):
        raise UserError("convening.not_sent_yet", why=why)


def _before_sending(
    request: PageRequest, context: SessionContext, summons: Summons
) -> dict[str, object]:
    """Return the template's values for checking a notice: documents, excerpt and deadlines."""
    customs, today = queries.load_notice_settings(request.db), request.today
    language, opening = request.site.auth.settings.language, summons.first_day
    values = values_of(summons, language, None)
    due = documents_due(request.db, context.meeting, opening).day
    late = None if has_begun(context.meeting) else (today - due).days
    folders = folders_of(request.db, request, context)
    partly = partly_sent(documents_in(folders))
    excerpt = summons.wording.text.splitlines()[:2] if summons.wording else customs.excerpt
    notice = paper_of(request.db, context.number, summons)
    return {
        "items": _item_statuses(folders, summons, late),
        "partly": len(partly),
        "widen_path": widen_path(context.number, partly),
        "view": request.query.get("view", ""),
        "excerpt": ["".join(fill(value, values)) for value in excerpt or usual_text(language)[:2]],
        "notice": notice,
        "unsendable": why_unsendable(request.db, notice, request.user.language),
        "annulled": queries.annulled_number(request.db, context.number),
        "begun": has_begun(context.meeting),
        "send_by": notice_due(request.db, context.meeting, opening).day,
        "today": today,
        "spoken": partial(format_weekday, request.user.language, this_year=today.year),
    }


def _item_statuses(folders: list[Folder], summons: Summons, late: int | None) -> list[ItemStatus]:
    """Return the state of each item's documents. `late` is the days since they were due."""
    by_item = {folder.id: folder for folder in folders}
    days, statuses = {event.id: event.day for event in summons.events}, []
    for entry in summons.lines:
        folder = by_item[entry.item]
        living = [document for document in folder.documents if document.is_living]
        counts = sum(document.is_sent for document in living), len(living)
        lacks, is_partial = folder.missing is not None, bool(partly_sent(living))
        state = readiness(entry, *counts, late, lacks=lacks, partial=is_partial)
        statuses.append(ItemStatus(entry, days.get(entry.sitting), *counts, state, late))
    return statuses
