"""Invitations to the planned sample meetings, some of them answered."""

from datetime import date

from hub.auth.audit import ActingUser
from hub.web.users import Site
from nghitruong.demo.office.meetings import CLERK, read_meeting
from office.kit.changes import change
from office.planning.invitations.notifications import announce
from office.planning.invitations.queries import get_announcement, invitations_to
from office.planning.invitations.rules import Holidays, Repeat, Reply
from office.planning.invitations.tables import announcements, invitations

REPLIES = ((Reply.ACCEPTED, ""), (Reply.ACCEPTED, ""), (Reply.DECLINED, "Đi công tác"))


def add_demo_invitations(site: Site) -> None:
    meetings = {
        number: read_meeting(site, number)
        for number, outline in site.sessions.schedule().outlines.items()
        if outline.host and not outline.begun
    }
    with change(site.office, ActingUser(CLERK, ""), site.now()) as tx:
        announce(tx, site, meetings, {})
        for number, meeting in meetings.items():
            invited = invitations_to(tx.connection, number)
            for person, (reply, note) in zip(list(meeting.people)[1:], REPLIES, strict=False):
                tx.update(invitations, invited[person].id, reply=reply, note=note)
        if last := get_announcement(tx.connection, max(meetings)):
            tx.update(
                announcements,
                last.id,
                series=last.session,
                repeat=Repeat.NTH,
                holidays=Holidays.MOVE,
                usual_day=date.fromisoformat(last.starts[:10]),
            )
