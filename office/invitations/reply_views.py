"""An invitation and its reply: on a person's own page, by a guest's link, or through the office."""

from pathlib import PurePath
from typing import Any

from sqlalchemy import ColumnElement, Row
from starlette.responses import Response

from db.engine import write
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.errors import NotFound, UserError
from hub.meeting.agenda.agenda_tree import with_parts
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage
from hub.web.guest_links import link_token
from hub.web.requests import PageRequest
from office.convening.queries import on_paper
from office.documents.access import (
    Reader,
    readable,
    readable_in_meeting,
    reader_of,
    select_versions,
)
from office.documents.appraised import appraised_items, listed_in
from office.documents.rules import item_behind_closed_doors
from office.documents.tables import versions
from office.invitations import mail, queries
from office.invitations.access import get_managed, get_meeting
from office.invitations.calendar_file import calendar_file
from office.invitations.clashes import find_clashes
from office.invitations.forms import ReplyForm
from office.invitations.joining import join, may_join, sign_out_guest
from office.invitations.notifications import send
from office.invitations.operations import may_send_substitute, save_reply
from office.invitations.paths import MEETINGS
from office.invitations.tables import invitations, keys
from office.kit.changes import change
from office.kit.download import download
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights.closed_accounts import account_is_open
from office.kit.shortcuts import or_404, truthy_or_404
from office.kit.zalo.views import link_consent
from office.meetings.operations import SITTING, host_of
from office.meetings.permissions import may_manage
from office.meetings.rules import GUEST_ROLES
from office.members.addresses import AddressForm
from office.session.access import FORM_TIMEOUT, SessionContext
from office.session.agenda import agenda_items


def own(request: PageRequest) -> Response:
    context = get_meeting(request)
    person = request.session.person
    meeting = context.meeting
    if person not in queries.invitees(meeting):
        return request.redirect(f"{MEETINGS}/{context.number}")
    sitting = meeting.sittings[SITTING]
    clashes = find_clashes(
        request, host_of(meeting), sitting, "", [meeting.people[person]], [context.number]
    )
    values = describe(request, context, readable_in_meeting(reader_of(request)))
    values["manages"] = may_manage(request, context.number)
    values["warnings"] = [] if has_begun(meeting) else list(clashes)
    values["sections"] = load_sections(request, Slot.INVITATION, f"session:{context.number}")
    return _reply_page(request, context, person, "invitations/own.html", values)


def own_calendar(request: PageRequest) -> Response:
    row = _invitation(request, get_meeting(request).number, request.session.person)
    return _calendar(request, or_404(row))


def linked(request: PageRequest) -> Response:
    row = _linked_invitation(request)
    if row.cancelled:
        return render(request, "invitations/cancelled.html", invitation=row)
    context = _linked_meeting(request, row)
    if "join" in request.form:
        return join(request, row.person, context.number)
    values = describe(request, context, _shared_with(row.person, context))
    values["may_join"] = may_join(request, row.person, context.number)
    values["call_path"] = _call_path(request, context)
    return _reply_page(request, context, row.person, "invitations/linked.html", values)


def _call_path(request: PageRequest, context: SessionContext) -> str:
    """Return where a guest of an online meeting waits to be let in."""
    meeting = context.meeting
    if not host_of(meeting).online or meeting.session.stage is Stage.CLOSED:
        return ""
    return f"/join/{context.number}/{link_token(request.site, context.number, meeting.call.link)}"


def linked_calendar(request: PageRequest) -> Response:
    return _calendar(request, _linked_invitation(request))


def linked_zalo(request: PageRequest) -> Response:
    return link_consent(request, _linked_invitation(request).address)


def linked_file(request: PageRequest) -> Response:
    row = _linked_invitation(request)
    context = _linked_meeting(request, row)
    papers = describe(request, context, _shared_with(row.person, context))["papers"]
    wanted = parse_id(request.path["version"])
    paper = or_404(next((paper for paper in papers if paper.id == wanted and paper.pdf), None))
    return send_file(request, paper.pdf, f"{PurePath(paper.name).stem}.pdf")


def recorded(request: PageRequest) -> Response:
    """Let the office record a reply that came by telephone, and manage a guest's link."""
    context = get_managed(request)
    person = request.path["person"]
    if person not in queries.invitees(context.meeting):
        raise NotFound
    row = _invitation(request, context.number, person)
    action = request.form.get("link", "")
    stored = {"address": row.address if row else ""}
    form = AddressForm(request.user.language, request.form if action == "mail" else stored)
    values = describe(request, context, readable_in_meeting(reader_of(request)))
    values["address_form"] = form
    values["is_guest"] = context.meeting.roles_of(person) <= GUEST_ROLES
    if action in ("mail", "copy", "revoke") and values["is_guest"] and form.accepted():
        values["url"] = _manage_link(request, or_404(row), action, form.address.data)
        values["done"] = action
    return _reply_page(request, context, person, "invitations/recorded.html", values)


def _manage_link(request: PageRequest, row: Row[Any], action: str, address: str) -> str:
    settings = request.site.auth.settings
    if action == "mail" and not address:
        raise UserError("members.no_address")
    with write(request.site.auth.engine) as connection:  # the table of keys is not logged
        done = AuditAction.LINK_ENDED if action == "revoke" else AuditAction.LINK_ISSUED
        user, about = request.acting_user, {"purpose": "invitation", "meeting": row.session}
        record_audit(connection, done, user, row.person, request.now, **about)
    with change(request.site.office, request.acting_user, request.now) as tx:
        if action == "copy":
            return mail.KEYS.url(settings, mail.new_key(tx.connection, row, request.now))
        tx.connection.execute(keys.delete().filter_by(link=row.invitation))
        if action == "revoke":  # or the next change would mail a new link
            tx.update(invitations, row.invitation, address="", by_link=False)
        else:
            tx.update(invitations, row.invitation, address=address, by_link=True)
            send(tx, settings, [(mail.NEW, row.invitation)])
    sign_out_guest(request, row.person)
    return ""


def describe(
    request: PageRequest, context: SessionContext, visible: ColumnElement[bool]
) -> dict[str, Any]:
    """Return what every page shows of a meeting, with the newest visible version of each file."""
    meeting = context.meeting
    with request.site.office.connect() as connection:
        appraised = appraised_items(connection, context.number)
        query = select_versions(visible & listed_in(context.number, appraised))
        papers = {row.document: row for row in connection.execute(query.order_by(versions.c.id))}
        marked = on_paper(connection, context.number)
    # An item may have been added while the guests were sent out.
    withheld = has_begun(meeting) and context.roles <= GUEST_ROLES
    return {
        "number": context.number,
        "meeting": meeting,
        "sitting": meeting.sittings[SITTING],
        "begun": has_begun(meeting),
        "agenda": [] if withheld else agenda_items(meeting),
        "secret": {part for item in marked for part in (item, *with_parts(meeting, item))},
        "papers": list(papers.values()),
        "saved": "saved" in request.query,
    }


def _reply_page(
    request: PageRequest,
    context: SessionContext,
    person: str,
    template: str,
    values: dict[str, Any],
) -> Response:
    replying = "reply" in request.form
    by_link = "key" in request.path
    row = _invitation(request, context.number, person)
    stored = {"note": row.note if row else ""}
    sent = request.form if replying or "use" in request.form else stored
    form = ReplyForm(request.user.language, sent)
    people = context.meeting.people
    taken = {key for key in queries.invitees(context.meeting) if people[key].represents != person}
    offered = {} if by_link else queries.directory(request)
    form.colleague.choices = {key: name for key, name in offered.items() if key not in taken}
    refusal = None
    if replying and form.accepted():
        user = ActingUser(person, request.user.address) if by_link else request.acting_user
        try:
            save_reply(request, context, person, form, user)
            return request.redirect(f"{request.user.path}?saved")
        except UserError as error:
            refusal = error
    return render(
        request,
        template,
        **values,
        form=form,
        refusal=refusal,
        invitation=row,
        person=people[person],
        may_substitute=may_send_substitute(context.meeting, person),
    )


def _calendar(request: PageRequest, row: Row[Any]) -> Response:
    return download(request, calendar_file(request.site.auth.settings, [row]), "lich-hop.ics")


def _invitation(request: PageRequest, number: int, person: str) -> Row[Any] | None:
    query = queries.INVITED.where(invitations.c.session == number, invitations.c.person == person)
    with request.site.office.connect() as connection:
        return connection.execute(query).first()


def _linked_invitation(request: PageRequest) -> Row[Any]:
    opens = mail.KEYS.opens(invitations, request.path["key"], request.now)
    query = queries.INVITED.where(
        opens, ~invitations.c.withdrawn, account_is_open(invitations.c.person)
    )
    with request.site.office.connect() as connection:
        return or_404(connection.execute(query).first())


def _linked_meeting(request: PageRequest, row: Row[Any]) -> SessionContext:
    """A link never gives more than a guest's role, and only while the journal still does."""
    sessions = request.site.sessions
    roles = truthy_or_404(sessions.schedule().roles_in(row.person, row.session) & GUEST_ROLES)
    return SessionContext(row.session, sessions.meeting(row.session, FORM_TIMEOUT), roles)


def _shared_with(person: str, context: SessionContext) -> ColumnElement[bool]:
    reader = Reader(
        person=person,
        roles=frozenset(),
        session=context.number,
        closed_item=item_behind_closed_doors(context.meeting),
        by_session={context.number: context.roles},
    )
    return readable(reader)
