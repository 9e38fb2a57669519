"""Logs a search by sender, and replaces a code or a report's link."""

import secrets

from sqlalchemy import ColumnElement, Connection

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback import store as cases
from office.casework.feedback.links import link_url
from office.casework.feedback.messages.jobs import post_message
from office.casework.feedback.tables import reporters
from office.casework.letters.identity import Identities
from office.kit.changes import Change
from office.kit.fingerprints import digest_of
from office.public.citizen_inbox import operations as inbox
from office.public.citizen_inbox import queries
from office.public.lost_codes.search import Match
from office.public.submissions import store, targets
from office.public.submissions.codes import current_code
from office.public.submissions.mail import REISSUED, tell_sender
from office.public.submissions.targets import RequestTarget
from office.text.privacy.reissues import IdentityCheck, record_reissue

# The contact field that must have matched for each way of checking an identity.
PROVES = {
    IdentityCheck.ID_CARD: "name",
    IdentityCheck.CALL_BACK: "phone",
    IdentityCheck.MAIL: "email",
}


def log_look(tx: Change, settings: Settings, match: Match) -> None:
    """Record a look at a denouncer or a reporter, since a match tells the clerk who they are."""
    reason = text(LANGUAGES[0], "lost_codes.look_reason")
    if match.protected_writer:
        Identities(tx.connection, settings).open(tx, match.protected_writer, "submission", reason)
    elif match.case:
        identity.look(tx, settings, match.case, reason)


def reissue(tx: Change, settings: Settings, match: Match, check: IdentityCheck) -> None:
    """Replace a match's code or link, and notify its sender. The old one stops working."""
    if PROVES[check] not in match.fields:
        raise UserError("lost_codes.not_proven")
    target = match.target
    record_reissue(tx, target.name, check)
    if target.kind == targets.REPORTER:
        _replace_key(tx, reporters.c.id == target.id)
        post_message(tx.connection, settings, target.id, "reissued", tx.now)
        return
    item = queries.find(tx.connection, target.id)
    if item and item.reporter_key:  # the old receipt also opened the report
        key = _replace_key(tx, (reporters.c.feedback == item.feedback) & reporters.c.decides)
        inbox.update(tx, item, reporter_key=store.key_of(settings).seal(key.encode()))
    tell_sender(tx.connection, settings, target.id, tx.now, REISSUED)


def code_or_link(connection: Connection, settings: Settings, target: RequestTarget) -> str:
    if target.kind == targets.SUBMISSION:
        return current_code(connection, settings, target.id)
    reporter = cases.get_reporter(connection, target.id)
    return link_url(settings, cases.get_case(connection, reporter.feedback).code, reporter)


def _replace_key(tx: Change, which: ColumnElement[bool]) -> str:
    """Give the matching reporter a new key, and return it.

    The phone's key, the link and a counter's slip all depend on it, so they stop working.
    """
    key = secrets.token_hex(16)
    update = reporters.update().where(which)
    tx.connection.execute(update.values(key=digest_of(key)))
    return key
