"""Finds out whether the people who are told of a task can open it."""

from collections.abc import Sequence

from sqlalchemy import Connection

from hub.auth import accounts, identities
from hub.auth.posts import DELEGATION_POSTS
from hub.meeting.people import Role
from hub.web.users import Site
from office.kit.notices.mail import receiving_mailbox


def locked_out(connection: Connection, site: Site, people: Sequence[str]) -> list[str]:
    """Return the names of those told of a task, if none can sign in to it or be mailed a link."""
    if not people or (
        site.auth.settings.sends_mail and any(receiving_mailbox(connection, one) for one in people)
    ):
        return []
    told = [account for account in accounts.list_accounts(site.auth) if account.person in people]
    can_open = any(_can_sign_in(site, account) for account in told)
    return [] if can_open else [account.name for account in told]


def _can_sign_in(site: Site, account: accounts.Account) -> bool:
    if account.has_password or identities.find(site.auth, account.person):
        return True
    return account.has_pin and (
        Role.DELEGATE in site.roles_today(account.person)
        or any(post.role in DELEGATION_POSTS for post in site.posts_of(account.person))
    )
