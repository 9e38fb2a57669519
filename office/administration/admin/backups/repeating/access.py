"""Revoke the keys, links and permits that a newer office has revoked."""

from collections.abc import Iterator

from hub.auth.restores import Finding, Later
from office.administration.admin.backups.repeating.offices import Offices
from office.casework.assignments.links import Action, Links
from office.casework.assignments.tables import events
from office.casework.feedback.answer_links import LINKS as CASE_LINKS
from office.casework.letters.tables import permits
from office.casework.petitions.answering.links import LINKS as PETITION_LINKS
from office.casework.tasks.doing.links import LINKS as TASK_LINKS
from office.casework.tasks.reminders.tables import feeds as task_feeds
from office.oversight.centre.api_keys.tables import api_keys
from office.planning.calendars.tables import feeds as meeting_feeds
from office.planning.invitations.tables import invitations
from office.planning.invitations.tables import keys as invitation_keys


def repeat_api_keys(offices: Offices) -> Iterator[Finding]:
    is_revoked = api_keys.c.revoked_on.is_not(None)
    rows = offices.theirs(*api_keys.c["digest", "revoked_on"], where=is_revoked)
    revoked = {row.digest: row.revoked_on for row in rows}
    for key in offices.ours(*api_keys.c["id", "name", "digest"], where=~is_revoked):
        if key.digest in revoked:
            with offices.change() as tx:
                tx.update(api_keys, key.id, revoked_on=revoked[key.digest])
            yield Finding(Later.API_KEY, key.name)


def repeat_links(offices: Offices) -> Iterator[Finding]:
    for links in (TASK_LINKS, PETITION_LINKS, CASE_LINKS):
        yield from _repeat_body_links(offices, links)
    valid = invitation_keys.c.expires_at > offices.now
    for key in offices.deleted(*invitation_keys.c["digest", "link"], where=valid):
        with offices.change() as tx:
            tx.connection.execute(invitation_keys.delete().filter_by(digest=key.digest))
        for guest in offices.ours(invitations.c.name, where=invitations.c.id == key.link):
            yield Finding(Later.LINK, guest.name)


def _repeat_body_links(offices: Offices, links: Links) -> Iterator[Finding]:
    """Revoke bodies' links again, except those that ended because their work moved on."""
    table, keys = links.table, links.keys.table.c["digest", "link"]
    is_revoked = table.c.revoked_at.is_not(None)
    moved_on = (events.c.kind == links.kind) & (events.c.action == Action.MOVED_ON)
    revoked = {row.id for row in offices.theirs(table.c.id, where=is_revoked)}
    revoked -= {row.link for row in offices.theirs(events.c.link, where=moved_on)}
    digests = {key.digest for key in offices.theirs(*keys) if key.link in revoked}
    same = {key.link for key in offices.ours(*keys) if key.digest in digests}
    same |= revoked if offices.continued else set()
    for link in offices.ours(*table.c["id", "body"], where=~is_revoked):
        if link.id in same:
            with offices.change() as tx:
                links.revoke(tx, link.id)
            yield Finding(Later.LINK, link.body)


def repeat_calendars(offices: Offices) -> Iterator[Finding]:
    for feeds in (meeting_feeds, task_feeds):
        for feed in offices.deleted(feeds.c.person, feeds.c.digest):
            with offices.change() as tx:
                tx.connection.execute(feeds.delete().filter_by(digest=feed.digest))
            yield Finding(Later.CALENDAR, feed.person)


def repeat_permits(offices: Offices) -> Iterator[Finding]:
    for permit in offices.deleted(permits.c.id):
        with offices.change() as tx:
            tx.delete(permits, permit.id)
        yield Finding(Later.PERMIT, permit.id)
