"""An invitation and its reply: on a person's own page, by a guest's link, or through the office."""

from pathlib import PurePath
from typing import Any

from sqlalchemy import ColumnElement
from starlette.responses import Response

from db.engine import write
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.errors import NotFound, UserError
from hub.meeting.agenda.agenda_tree import with_parts
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage
from hub.meeting.sitting.closed_business import closed_business, missed_by
from hub.meeting.state.meeting import Meeting
from hub.web.guest_links import link_token
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.database.records import fetch_all
from office.kit.download import download
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights.closed_accounts import account_is_open
from office.kit.shortcuts import or_404, truthy_or_404
from office.kit.zalo.views import link_consent
from office.planning.convening.queries import on_paper
from office.planning.invitations import mail, queries
from office.planning.invitations.access import get_managed, get_meeting
from office.planning.invitations.calendar_file import calendar_file
from office.planning.invitations.clashes import find_clashes
from office.planning.invitations.forms import ReplyForm
from office.planning.invitations.joining import join, may_join, sign_out_guest
from office.planning.invitations.notifications import send
from office.planning.invitations.operations import may_send_substitute, save_reply
from office.planning.invitations.paths import MEETINGS
from office.planning.invitations.queries import InvitationDetails
from office.planning.invitations.tables import invitations, keys
from office.sessions.documents.access import (
    Reader,
    readable,
    readable_in_meeting,
    reader_of,
    select_versions,
)
from office.sessions.documents.appraised import appraised_items, listed_in
from office.sessions.documents.redaction.outbound import send_outbound
from office.sessions.documents.tables import VersionDetails, versions
from office.sessions.meetings.operations import SITTING, host_of
from office.sessions.meetings.permissions import may_manage
from office.sessions.meetings.rules import GUEST_ROLES
from office.sessions.members.addresses import AddressForm
from office.sessions.session.access import FORM_TIMEOUT, SessionContext, known_meeting
from office.sessions.session.agenda import agenda_items


def own(request: PageRequest) -> Response:
    """Show the user's own invitation and take their reply.

    Somebody who is not invited is redirected to the meeting's page.
    """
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
    invitation = _find_invitation(request, get_meeting(request).number, request.session.person)
    return _download_calendar(request, or_404(invitation))


def linked(request: PageRequest) -> Response:
    """Show a guest the invitation that their link opens, and take their reply or let them join."""
    invitation = _linked_invitation(request)
    if invitation.cancelled:
        return render(request, "invitations/cancelled.html", invitation=invitation)
    context = _linked_meeting(request, invitation)
    if "join" in request.form:
        return join(request, invitation.person, context.number)
    values = describe(request, context, _shared_with(invitation.person, context))
    values["may_join"] = may_join(request, invitation.person, context.number)
    values["call_path"] = _call_path(request, context)
    return _reply_page(request, context, invitation.person, "invitations/linked.html", values)


def _call_path(request: PageRequest, context: SessionContext) -> str:
    """Return where a guest of an online meeting waits to be let in."""
    meeting = context.meeting
    if not host_of(meeting).online or meeting.session.stage is Stage.CLOSED:
        return ""
    return f"/join/{context.number}/{link_token(request.site, context.number, meeting.call.link)}"


def linked_calendar(request: PageRequest) -> Response:
    return _download_calendar(request, _linked_invitation(request))


def linked_zalo(request: PageRequest) -> Response:
    return link_consent(request, _linked_invitation(request).address)


def linked_file(request: PageRequest) -> Response:
    """Send the PDF of a document that is shared with the link's guest."""
    invitation = _linked_invitation(request)
    context = _linked_meeting(request, invitation)
    papers = describe(request, context, _shared_with(invitation.person, context))["papers"]
    wanted = parse_id(request.path["version"])
    paper = or_404(next((paper for paper in papers if paper.id == wanted and paper.pdf), None))
    return send_outbound(request, paper.pdf, f"{PurePath(paper.name).stem}.pdf")


def recorded(request: PageRequest) -> Response:
    """Let the office record a reply that came by telephone, and manage a guest's link."""
    context = get_managed(request)
    person = request.path["person"]
    if person not in queries.invitees(context.meeting):
        raise NotFound
    invitation = _find_invitation(request, context.number, person)
    action = request.form.get("link", "")
    stored = {"address": invitation.address if invitation else ""}
    form = AddressForm(request.user.language, request.form if action == "mail" else stored)
    values = describe(request, context, readable_in_meeting(reader_of(request)))
    values["address_form"] = form
    values["is_guest"] = context.meeting.roles_of(person) <= GUEST_ROLES
    if action in ("mail", "copy", "revoke") and values["is_guest"] and form.accepted():
        values["url"] = _manage_link(request, or_404(invitation), action, form.address.data)
        values["done"] = action
    return _reply_page(request, context, person, "invitations/recorded.html", values)


def _manage_link(
    request: PageRequest, invitation: InvitationDetails, action: str, address: str
) -> str:
    """Copy, mail or revoke a guest's link, as `action` says. Return the URL only for "copy".

    Mailing and revoking end the guest's earlier links and sign-ins.
    """
    settings = request.site.auth.settings
    if action == "mail" and not address:
        raise UserError("members.no_address")
    with write(request.site.auth.engine) as connection:  # the table of keys is not logged
        audit_action = AuditAction.LINK_ENDED if action == "revoke" else AuditAction.LINK_ISSUED
        record_audit(
            connection,
            audit_action,
            request.acting_user,
            invitation.person,
            request.now,
            purpose="invitation",
            meeting=invitation.session,
        )
    with change(request.site.office, request.acting_user, request.now) as tx:
        if action == "copy":
            return mail.KEYS.url(settings, mail.new_key(tx.connection, invitation, request.now))
        tx.connection.execute(keys.delete().filter_by(link=invitation.invitation))
        if action == "revoke":  # or the next change would mail a new link
            tx.update(invitations, invitation.invitation, address="", by_link=False)
        else:
            tx.update(invitations, invitation.invitation, address=address, by_link=True)
            send(tx, settings, [(mail.NEW, invitation.invitation)])
    sign_out_guest(request, invitation.person)
    return ""


def describe(
    request: PageRequest, context: SessionContext, visible: ColumnElement[bool]
) -> dict[str, Any]:
    """Return what every page shows of a meeting, with the newest visible version of each file."""
    meeting = context.meeting
    appraised = appraised_items(request.db, context.number)
    query = select_versions(visible & listed_in(context.number, appraised))
    visible_versions = fetch_all(request.db, VersionDetails, query.order_by(versions.c.id))
    papers = {version.document: version for version in visible_versions}
    marked = on_paper(request.db, context.number)
    # An item may have been added while the guests were sent out.
    withheld = has_begun(meeting) and context.roles <= GUEST_ROLES
    return {
        "number": context.number,
        "meeting": meeting,
        "sitting": meeting.sittings[SITTING],
        "begun": has_begun(meeting),
        "agenda": [] if withheld else agenda_items(_as_known(request, context)),
        "secret": {part for item in marked for part in (item, *with_parts(meeting, item))},
        "papers": list(papers.values()),
        "saved": "saved" in request.query,
    }


def _as_known(request: PageRequest, context: SessionContext) -> Meeting:
    """Return the meeting without what the user was shut out of."""
    if not context.meeting.privacy.veils:
        return context.meeting  # before it begins, a guest may have come by a link
    return known_meeting(request, context.number, context.meeting)


def _reply_page(
    request: PageRequest,
    context: SessionContext,
    person: str,
    template: str,
    values: dict[str, Any],
) -> Response:
    """Save the person's reply if one was sent. Otherwise render `template` with its form."""
    replying = "reply" in request.form
    by_link = "key" in request.path
    invitation = _find_invitation(request, context.number, person)
    stored = {"note": invitation.note if invitation else ""}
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
        invitation=invitation,
        person=people[person],
        may_substitute=may_send_substitute(context.meeting, person),
    )


def _download_calendar(request: PageRequest, invitation: InvitationDetails) -> Response:
    return download(
        request,
        calendar_file(request.site.office, request.site.auth.settings, [invitation]),
        "lich-hop.ics",
    )


def _find_invitation(request: PageRequest, number: int, person: str) -> InvitationDetails | None:
    return queries.find_invitation(
        request.db, invitations.c.session == number, invitations.c.person == person
    )


def _linked_invitation(request: PageRequest) -> InvitationDetails:
    """Return the invitation that the key in the path opens.

    Raise NotFound if there is none, it was withdrawn, or the guest's account is closed.
    """
    opens = mail.KEYS.opens(invitations, request.path["key"], request.now)
    is_valid = (opens, ~invitations.c.withdrawn, account_is_open(invitations.c.person))
    return or_404(queries.find_invitation(request.db, *is_valid))


def _linked_meeting(request: PageRequest, invitation: InvitationDetails) -> SessionContext:
    """Return the meeting of a link, with the guest's roles in it.

    A link never gives more than a guest's role. Raise NotFound if the meeting no longer lists the
    person as a guest.
    """
    sessions = request.site.sessions
    roles = truthy_or_404(
        sessions.schedule().roles_in(invitation.person, invitation.session) & GUEST_ROLES
    )
    return SessionContext(
        invitation.session, sessions.meeting(invitation.session, FORM_TIMEOUT), roles
    )


def _shared_with(person: str, context: SessionContext) -> ColumnElement[bool]:
    """Return the SQL condition for the documents that a guest may read in this meeting."""
    meeting = context.meeting
    reader = Reader(
        person=person,
        roles=frozenset(),
        session=context.number,
        closed={context.number: closed_business(meeting, missed_by(meeting, person))},
        by_session={context.number: context.roles},
    )
    return readable(reader)
