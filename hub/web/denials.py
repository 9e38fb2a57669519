"""Record refused pages in the audit log."""

from contextlib import suppress

from sqlalchemy.exc import DBAPIError

from db.engine import write
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.limits import address_key
from hub.web.users import Site, User

MAX_PATH = 200
KEY_PARAMETERS = frozenset({"key", "token", "link", "election"})


def audit_denial(site: Site, user: User) -> None:
    """Log that a signed-in user may not open their page. A path with a key is logged without it."""
    auth, now = site.auth, site.now()
    if user.session is None or not auth.addresses.take(address_key(user.address), now):
        return
    rule = site.pages.rule_for(user.path)
    path = rule.path if rule and KEY_PARAMETERS & rule.pattern.groupindex.keys() else user.path
    acting_user = ActingUser(user.session.person, user.address)
    with suppress(DBAPIError), write(auth.engine) as connection:
        record_audit(connection, AuditAction.NOT_ALLOWED, acting_user, path[:MAX_PATH], now)
