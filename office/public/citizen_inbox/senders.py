"""Gives a matter that reaches the letters one writer, to whom all its earlier forms refer."""

from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub.settings import Settings
from office.casework.feedback.screening.erasure import seal_report, sender_of_report, share_report
from office.casework.feedback.tables import reporters
from office.casework.letters import store as letters
from office.casework.letters.earlier_petitions import petitions_behind
from office.casework.letters.identity import Identities, Writer
from office.casework.letters.rules import Eligibility, first_eligibility
from office.casework.letters.rules import State as LetterState
from office.casework.letters.tables import Letter
from office.kit.batching import in_batches
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.shortcuts import or_404
from office.public.citizen_inbox import evidence, matters, origins, queries
from office.public.citizen_inbox.erasure import erase_again
from office.public.citizen_inbox.mentions import Mask, mask_matter
from office.public.citizen_inbox.operations import share_submission, update
from office.public.citizen_inbox.rules import Kind, State, TrackName
from office.public.citizen_inbox.tables import ReceivedItem, items
from office.public.citizen_inbox.trail import follow_case, follow_submission
from office.public.delegate_messages.tables import messages
from office.public.submissions import store
from office.public.submissions.mail import tell_sender
from office.public.submissions.tables import submissions


def petition_writer(tx: Change, settings: Settings, petition: int) -> int | None:
    """Return the writer for a petition's letter. The parts of a split petition share one."""
    own = origins.of_petition(tx.connection, petition)
    if not (own.submissions or own.cases):
        return None
    if earlier := _letters_of(tx.connection, own):
        return earlier[0].writer
    identities = Identities(tx.connection, settings)
    writer = _shared_sender(tx.connection, own) or identities.seal(Writer(), protected=False)
    _share(tx.connection, settings, own, writer)
    if any(queries.is_protected(tx.connection, id) for id in own.submissions):
        identities.protect(writer)
    return writer


def letter_entered(tx: Change, settings: Settings, letter: int) -> None:
    """Connect a new letter with the submissions and reports that it came from.

    They share its writer, their receipts show the letter's status, and their files are kept with
    it. If the writer is protected, so are they, and the senders are masked in related matters.
    """
    connection = tx.connection
    entered, identities = letters.get_letter(connection, letter), Identities(connection, settings)
    own = origins.of_letter(connection, letter, merged=False)
    with_merged = origins.of_letter(connection, letter, merged=True)
    was_anonymous = not identities.has_name(entered.writer)
    _share(connection, settings, own, entered.writer)
    if was_anonymous and identities.has_name(entered.writer):
        _end_anonymity(tx, entered)
    protected = identities.one(entered.writer).protected
    for submission in with_merged.submissions:
        _follow_letter(tx, settings, submission, entered, protected=protected)
    if protected:
        for case in with_merged.cases:
            seal_report(tx, settings, case, letter)
        _mask_denouncers(tx, settings, entered, with_merged)
        for other in _letters_of(connection, with_merged):
            identities.protect(other.writer)
    for submission in with_merged.submissions if protected else own.submissions:
        item = or_404(queries.find(connection, submission))
        if submission in own.submissions:
            evidence.keep_words(tx, settings, item, entered.writer)
        if item.letter == letter:  # a letter made in the inbox has the files already
            continue
        # An ordinary letter must not open a protected sender's files.
        if protected or not queries.protected_writer(connection, item):
            evidence.keep_files(tx, settings, item, letter)
    erase_again(tx, settings, letter, own)


def _mask_denouncers(tx: Change, settings: Settings, letter: Letter, sent: origins.Origins) -> None:
    """Mask a letter's senders in the related matters.

    The petitions that were merged with theirs or repeat it go on, and may name them.
    """
    connection = tx.connection
    matter = matters.matter_around(connection, petitions_behind(connection, letter.id), sent.cases)
    matter.submissions.update(sent.submissions)
    theirs = matters.Matter(set(), set(), set(sent.submissions), set())
    people = matters.senders_in(connection, settings, theirs)
    people.append(Identities(connection, settings).contact(letter.writer))
    mask_matter(tx, settings, matter, Mask(people))


def _letters_of(connection: Connection, sent: origins.Origins) -> list[Letter]:
    """Return the letters that these submissions and reports have themselves become."""
    trails = [follow_submission(connection, id) for id in sent.submissions]
    trails += [follow_case(connection, id) for id in sent.cases]
    return [letter for trail in trails for letter in trail.own_letters]


def share_copied_reports(office: Engine, settings: Settings) -> None:
    """Make a submission and the report that it became refer to one shared writer.

    Earlier releases copied the contact into the report instead.
    """
    copied = select(reporters.c.feedback).where(
        reporters.c.decides, reporters.c.contact.is_not(None)
    )
    unshared = queries.ITEMS.where(items.c.feedback.in_(copied), submissions.c.content.is_not(None))
    unshared = unshared.where(submissions.c.sender.is_(None))
    with office.connect() as connection:
        ids = [item.id for item in connection.execute(unshared)]
    for batch in in_batches(ids):
        with write(office) as connection:
            for id in batch:
                item = fetch_first(connection, ReceivedItem, unshared.where(items.c.id == id))
                _share_copy(connection, settings, item)


def _share_copy(connection: Connection, settings: Settings, item: ReceivedItem | None) -> None:
    """Move an item's contact and that of its report to a new writer, unless the item is gone."""
    if item is None:
        return
    assert item.content is not None  # the query selects by content and report
    assert item.feedback is not None
    if store.key_of(settings).can_unseal(item.content):
        writer = Identities(connection, settings).seal(Writer(), protected=False)
        _share(connection, settings, origins.Origins([item.id], [item.feedback]), writer)


def _shared_sender(connection: Connection, own: origins.Origins) -> int | None:
    """Return the writer whom a submission and its report refer to already."""
    senders = [or_404(store.get(connection, id)).sender for id in own.submissions]
    senders += (sender_of_report(connection, id) for id in own.cases)
    return next(filter(None, senders), None)


def _share(connection: Connection, settings: Settings, own: origins.Origins, writer: int) -> None:
    for submission in own.submissions:
        share_submission(connection, settings, or_404(store.get(connection, submission)), writer)
    for case in own.cases:
        share_report(connection, settings, case, writer)


def _end_anonymity(tx: Change, letter: Letter) -> None:
    """Let an anonymous letter count as named, now that its writer's name is known.

    Earlier releases lost the sender of a petition. A letter on which something has been decided
    since stays as it is.
    """
    if (letter.state, letter.eligibility) == (LetterState.RECEIVED, Eligibility.ANONYMOUS):
        letters.amend(tx, letter.id, eligibility=first_eligibility(letter.source, True))


def _follow_letter(
    tx: Change, settings: Settings, submission: int, letter: Letter, *, protected: bool
) -> None:
    """Put a submission on the complaints' track, because its matter has become this letter.

    A message leaves its delegate for a complaint too, so that its leaving does not reveal a
    denunciation.
    """
    connection = tx.connection
    item = queries.find(connection, submission)
    if item is None or item.state != State.ENTERED:
        petition = connection.scalar(select(messages.c.petition).filter_by(id=submission))
        entered = {"kind": Kind.GENERAL, "state": State.ENTERED, "petition": petition}
        handled = {"handled_by": letter.owner, "handled_at": tx.now}
        if not protected and queries.is_protected(connection, submission):
            # It was set aside, and being merged into an ordinary letter must not end that.
            entered["writer"] = Identities(connection, settings).seal(Writer(), protected=True)
        connection.execute(items.delete().filter_by(id=submission))
        connection.execute(items.insert().values(id=submission, **entered, **handled))
        item = or_404(queries.find(connection, submission))
    if protected and not item.letter:  # so that undoing a merge does not end the protection
        update(tx, item, writer=letter.writer)
    stored = or_404(store.get(connection, submission))
    if stored.track == TrackName.COMPLAINT:
        return
    store.set_track(connection, submission, TrackName.COMPLAINT)
    if stored.closed_at and (stored.erased_at or letter.state == LetterState.CLOSED):
        store.close(connection, submission, stored.closed_at)
    else:
        tell_sender(connection, settings, submission, tx.now)
