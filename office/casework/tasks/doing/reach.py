"""Finds out whether the people who are told of a task can open it."""

from collections.abc import Sequence

from sqlalchemy import Connection

from hub.auth import accounts, identities
from hub.auth.posts import DELEGATION_POSTS
from hub.meeting.people import Role
from hub.web.users import Site
from office.kit.notices.mail import receiving_mailbox


def locked_out(connection: Connection, site: Site, people: Sequence[str]) -> list[str]:
    """Return the names of these people if none of them can open a task, and else an empty list.

    A person can open it by signing in, or on a link that is mailed to them.
    """
    if not people or (
        site.auth.settings.sends_mail
        and any(receiving_mailbox(connection, person) for person in people)
    ):
        return []
    notified = [
        account for account in accounts.list_accounts(site.auth) if account.person in people
    ]
    can_open = any(_can_sign_in(site, account) for account in notified)
    return [] if can_open else [account.name for account in notified]


def _can_sign_in(site: Site, account: accounts.Account) -> bool:
    if account.has_password or identities.find(site.auth, account.person):
        return True
    return account.has_pin and (
        Role.DELEGATE in site.roles_today(account.person)
        or any(post.role in DELEGATION_POSTS for post in site.posts_of(account.person))
    )
