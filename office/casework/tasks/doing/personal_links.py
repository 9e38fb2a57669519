"""Mails a link in place of a task's notice to somebody who cannot sign in to the task.

The link is a secret web address that opens the task without signing in.
"""

from sqlalchemy import Connection

from hub.auth.posts import DELEGATION_POSTS
from hub.clock import localtime
from office.casework.tasks.doing.links import LINKS, body_served
from office.casework.tasks.doing.mail import OUTBOX
from office.casework.tasks.doing.tables import links
from office.casework.tasks.store import WORK
from office.council.roster.in_office import has_mandate
from office.kit.formats import parse_id
from office.kit.notices.mail import get_mailbox
from office.kit.notices.tables import Notice
from office.kit.rights.actors import actor


def mail_with_link(connection: Connection, notice: Notice, has_pin: bool, now: int) -> bool:
    """Queue a mail with a personal link in place of a notice, and return whether it is handled.

    Return False if the notice is not about a task, or if its reader has no mailbox or can open the
    task with a PIN. Otherwise return True, even if they may get no link and nothing is mailed.
    """
    task, person = parse_id(notice.link.removeprefix(f"{WORK}/")), notice.person
    box = get_mailbox(connection, person)
    if not task or box is None or (has_pin and has_my_work(connection, person, now)):
        return False
    if body := body_served(connection, task, person, now):
        LINKS.ensure(connection, task, body, box.address, now, person=person)
    own = LINKS.list_active(connection, links.c.task == task, links.c.person == person)
    if own:
        OUTBOX.post(connection, own[-1].id, notice.key, notice.facts, now)
    return True


def has_my_work(connection: Connection, person: str, now: int) -> bool:
    """Return whether a PIN opens this person's tasks."""
    posts = {post.role for post in actor(connection, person, now).posts}
    return bool(posts & DELEGATION_POSTS) or has_mandate(connection, person, localtime(now).date())
