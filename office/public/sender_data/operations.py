"""Opens a sender's data to a clerk, corrects it, and stops messages or publication."""

from msgspec import structs
from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback import store as cases
from office.casework.feedback.tables import reporters
from office.casework.letters.identity import Identities
from office.casework.letters.traces import strike_writer
from office.kit.changes import Change
from office.kit.shortcuts import or_404
from office.kit.zalo.consent import stop
from office.public.consultations.comments import NAMED
from office.public.consultations.tables import comments
from office.public.sender_data.queries import Sender, contact_of
from office.public.submissions import store


def _look_reason() -> str:
    return text(LANGUAGES[0], "sender_data.look_reason")


def log_look(tx: Change, settings: Settings, sender: Sender) -> None:
    """Record a clerk's look at a denouncer or a reporter. A denouncer needs a permit."""
    if sender.is_set_aside:
        raise UserError("sender_data.set_aside")
    for writer in sender.protected_writers:
        Identities(tx.connection, settings).open(tx, writer, "submission", _look_reason())
    if sender.reporter and not sender.protected_writers:
        identity.look(tx, settings, sender.reporter.feedback, _look_reason())


def correct(tx: Change, settings: Settings, sender: Sender, changes: dict[str, str]) -> None:
    """Replace contact details, wherever this sender's are stored."""
    connection = tx.connection
    if sender.writer:
        identities = Identities(connection, settings)
        corrected = identities.correct(tx, sender.writer, changes, _look_reason())
        strike_writer(tx, sender.writer, corrected)
    elif sender.submission:
        if or_404(store.get(connection, sender.submission)).erased_at:
            raise UserError("sender_data.nothing_stored")
        store.replace_content(connection, settings, sender.submission, **changes)
    else:
        reporter = or_404(sender.reporter)
        if not reporter.contact:
            raise UserError("sender_data.nothing_stored")
        contact = structs.replace(identity.contact_of(connection, settings, reporter), **changes)
        sealed = identity.seal_contact(identity.key_of(settings), contact)
        connection.execute(reporters.update().filter_by(id=reporter.id).values(contact=sealed))
    if sender.submission and "name" in changes:
        named = comments.update().filter_by(submission=sender.submission)
        connection.execute(named.where(comments.c.author != "").values(author=changes["name"]))


def stop_messages(tx: Change, settings: Settings, sender: Sender) -> None:
    """Delete a sender's phone number and e-mail address, and end their messages by Zalo."""
    contact = contact_of(tx.connection, settings, sender)
    if contact.phone or contact.email:
        correct(tx, settings, sender, {"phone": "", "email": ""})
    if sender.reporter:
        stop(tx.connection, [identity.zalo_recipient(sender.reporter.id)])


def can_stop_publishing(connection: Connection, sender: Sender) -> bool:
    """Return whether the sender has a report or a comment of their own."""
    if sender.reporter and sender.reporter.decides:
        return True
    own = select(comments.c.submission).filter_by(submission=sender.submission)
    return bool(sender.submission and connection.scalar(own.limit(1)))


def stop_publishing(tx: Change, settings: Settings, sender: Sender) -> None:
    """Take a sender's report off the portal, and their name off their comment on a draft."""
    connection = tx.connection
    if (reporter := sender.reporter) and reporter.decides:
        connection.execute(reporters.update().filter_by(id=reporter.id).values(consents=False))
        cases.amend(tx, reporter.feedback, public=False)
    if submission := sender.submission:
        content = store.content_of(connection, settings, or_404(store.get(connection, submission)))
        details = {name: value for name, value in content.details.items() if name != NAMED}
        store.replace_content(connection, settings, submission, details=details)
        connection.execute(comments.update().filter_by(submission=submission).values(author=""))


STOPS = {"messages": stop_messages, "publishing": stop_publishing}
