"""Finds submissions and reports by their sender. There is no index of senders to leak."""

from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback.identity import Contact
from office.casework.feedback.screening.tables import moved
from office.casework.feedback.tables import Reporter, reporters
from office.casework.letters.identity import Identities, Writer
from office.kit.database.records import fetch_all
from office.kit.forms.fields import normalize_phone
from office.kit.tabular.words import normalize_text
from office.public.citizen_inbox import queries
from office.public.citizen_inbox.tables import items
from office.public.citizen_inbox.trail import follow_case
from office.public.submissions import store, targets
from office.public.submissions.tables import Submission, submissions
from office.public.submissions.targets import RequestTarget


class Match(NamedTuple):
    target: RequestTarget
    at: int
    fields: list[str]  # those that agree
    protected_writer: int | None
    case: int | None = None


def by_sender(connection: Connection, settings: Settings, wanted: Contact) -> list[Match]:
    """Return what a contact has sent, the latest first. The caller must guard protected matches."""
    found = [*_submissions(connection, settings, wanted), *_reports(connection, settings, wanted)]
    return sorted(found, key=lambda match: match.at, reverse=True)


def _submissions(connection: Connection, settings: Settings, wanted: Contact) -> Iterator[Match]:
    seal = store.key_of(settings)
    intact = select(submissions).where(submissions.c.content.is_not(None))
    for submission in fetch_all(connection, Submission, intact):
        assert submission.content is not None  # the query selects by it
        if not seal.can_unseal(submission.content):
            continue
        sent = store.content_of(connection, settings, submission)
        fields = _agreeing(wanted, Contact(name=sent.name, phone=sent.phone, email=sent.email))
        name = targets.name_of(targets.SUBMISSION, submission.id)
        if not (fields and (target := targets.load(connection, name))):
            continue
        item = queries.find(connection, submission.id)
        writer = queries.protected_writer(connection, item) if item else None
        # A message that is only set aside has no writer yet for whom to log a look.
        if writer or not queries.is_protected(connection, submission.id):
            yield Match(target, submission.at, fields, writer)


def _reports(connection: Connection, settings: Settings, wanted: Contact) -> Iterator[Match]:
    """Yield the matching reporters. A report that was made from a submission is found as that."""
    seal, identities = identity.key_of(settings), Identities(connection, settings)
    submitted = select(items.c.id).where(items.c.feedback == reporters.c.feedback).exists()
    query = select(reporters).where(~(submitted & reporters.c.decides))
    in_letter = reporters.c.decides & reporters.c.feedback.in_(select(moved.c.feedback))

    def as_writer(writer: Writer) -> list[str]:
        email = writer.email or (writer.address if "@" in writer.address else "")
        return _agreeing(wanted, Contact(name=writer.name, phone=writer.phone, email=email))

    for reporter in fetch_all(connection, Reporter, query.where(identity.HAS_CONTACT | in_letter)):
        if reporter.contact and not seal.can_unseal(reporter.contact):
            continue
        contact = identity.contact_of(connection, settings, reporter)
        fields, name = _agreeing(wanted, contact), targets.name_of(targets.REPORTER, reporter.id)
        if contact == Contact():  # it has moved to the letter, or is protected there
            for letter in follow_case(connection, reporter.feedback).own_letters:
                fields = fields or identities.compare(letter.writer, as_writer)
        if fields and (target := targets.load(connection, name)):
            letters = follow_case(connection, reporter.feedback).letters
            writers = identities.shown(letter.writer for letter in letters).values()
            protected = next((writer.id for writer in writers if writer.protected), None)
            yield Match(target, reporter.at, fields, protected, reporter.feedback)


def _agreeing(wanted: Contact, given: Contact) -> list[str]:
    """Return the fields that both contacts have, or none if one differs, as for a namesake."""
    ours, theirs = _comparable(wanted), _comparable(given)
    shared = [name for name in ours if ours[name] and theirs[name]]
    return shared if all(ours[name] == theirs[name] for name in shared) else []


def _comparable(contact: Contact) -> dict[str, str]:
    return {
        "name": normalize_text(contact.name),
        "phone": normalize_phone(contact.phone) or contact.phone,
        "email": contact.email.casefold(),
    }
