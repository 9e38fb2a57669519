"""Gives a matter that reaches the letters one writer, to whom all its earlier forms refer."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.citizen_inbox import evidence, origins, queries
from office.citizen_inbox.erasure import erase_again
from office.citizen_inbox.operations import update, writer_of
from office.citizen_inbox.rules import Kind, State, TrackName
from office.citizen_inbox.tables import items
from office.citizen_inbox.trail import follow_case, follow_submission
from office.delegate_messages.tables import messages
from office.feedback.screening.erasure import seal_report, writer_of_report
from office.kit.shortcuts import or_404
from office.letters import store as letters
from office.letters.identity import Identities, Writer
from office.letters.rules import Eligibility, first_eligibility
from office.letters.rules import State as LetterState
from office.submissions import store
from office.submissions.mail import tell_sender

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.settings import Settings
    from office.kit.changes import Change


def petition_writer(tx: Change, settings: Settings, petition: int) -> int | None:
    """Return the writer for a petition's letter. The parts of a split petition share one."""
    own = origins.of_petition(tx.connection, petition)
    if not (own.submissions or own.cases):
        return None
    if earlier := _letters_of(tx.connection, own):
        return int(earlier[0]["writer"])
    sender = _sender(tx.connection, settings, own)
    protected = any(queries.is_protected(tx.connection, id) for id in own.submissions)
    return Identities(tx.connection, settings).seal(sender, protected=protected)


def letter_entered(tx: Change, settings: Settings, letter: int) -> None:
    """Make the receipts follow a letter, and put its origins under its writer's protection."""
    connection = tx.connection
    row, identities = letters.read(connection, letter), Identities(connection, settings)
    own = origins.of_letter(connection, letter, merged=False)
    every = origins.of_letter(connection, letter, merged=True)
    if not identities.has_name(row["writer"]):
        _name_writer(tx, identities, row, _sender(connection, settings, own))
    protected = identities.one(row["writer"]).protected
    for submission in every.submissions:
        _follow_letter(tx, settings, submission, row, protected=protected)
    if protected:
        for case in every.cases:
            seal_report(tx, settings, case, letter, is_own=case in own.cases)
        for other in _letters_of(connection, every):
            identities.protect(other["writer"])
    for submission in every.submissions if protected else own.submissions:
        item = or_404(queries.find(connection, submission))
        if submission in own.submissions:
            evidence.keep_words(tx, settings, item, row["writer"])
        # A letter made in the inbox has the files. An ordinary one must not open protected ones.
        if item.letter != letter and (protected or not queries.protected_writer(connection, item)):
            evidence.keep_files(tx, settings, item, letter)
    erase_again(tx, settings, letter, own)


def _letters_of(connection: Connection, sent: origins.Origins) -> list[RowMapping]:
    trails = [follow_submission(connection, id) for id in sent.submissions]
    trails += [follow_case(connection, id) for id in sent.cases]
    return [row for trail in trails for row in trail.own_letters]


def _sender(connection: Connection, settings: Settings, own: origins.Origins) -> Writer:
    for submission in own.submissions:
        if content := or_404(store.get(connection, submission)).content:
            return writer_of(store.unseal(store.key_of(settings), content))
    return writer_of_report(connection, settings, own.cases[0]) if own.cases else Writer()


def _name_writer(tx: Change, identities: Identities, letter: RowMapping, sender: Writer) -> None:
    """Earlier releases lost the sender of a petition. What was decided since then stands."""
    if sender == Writer():
        return
    identities.complete(letter["writer"], sender)
    if (letter["state"], letter["eligibility"]) == (LetterState.RECEIVED, Eligibility.ANONYMOUS):
        eligibility = first_eligibility(letter["source"], sender.name)
        letters.amend(tx, letter["id"], eligibility=eligibility)


def _follow_letter(
    tx: Change, settings: Settings, submission: int, letter: RowMapping, *, protected: bool
) -> None:
    """A message leaves its delegate for a complaint too, so that its leaving tells nothing."""
    connection = tx.connection
    item = queries.find(connection, submission)
    if item is None or item.state != State.ENTERED:
        petition = connection.scalar(select(messages.c.petition).filter_by(id=submission))
        entered = {"kind": Kind.GENERAL, "state": State.ENTERED, "petition": petition}
        handled = {"handled_by": letter["owner"], "handled_at": tx.now}
        if not protected and queries.is_protected(connection, submission):
            # It was set aside, and being merged into an ordinary letter must not end that.
            entered["writer"] = Identities(connection, settings).seal(Writer(), protected=True)
        connection.execute(items.delete().filter_by(id=submission))
        connection.execute(items.insert().values(id=submission, **entered, **handled))
        item = or_404(queries.find(connection, submission))
    if protected and not item.letter:  # so that undoing a merge does not end the protection
        update(tx, item, writer=letter["writer"])
    row = or_404(store.get(connection, submission))
    if row.track == TrackName.COMPLAINT:
        return
    store.set_track(connection, submission, TrackName.COMPLAINT)
    if row.closed_at and (row.erased_at or letter["state"] == LetterState.CLOSED):
        store.close(connection, submission, row.closed_at)
    else:
        tell_sender(connection, settings, submission, tx.now)
