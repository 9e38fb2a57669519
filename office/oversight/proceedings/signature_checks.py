"""Shows signers a paper's warnings, and stops a paper whose votes or requested notes changed.

A paper may request changes to notes, which are made once it is issued.
"""

from collections.abc import Iterator

from sqlalchemy import Engine, select

from db import journal
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.decisions.record.loader import account_for, whole_account_since
from office.kit.database.live import read_live
from office.kit.database.records import Record, fetch_all
from office.oversight.proceedings.amending import NOTES
from office.oversight.proceedings.appraisals import target_of
from office.oversight.proceedings.corrections import fragments_of
from office.oversight.proceedings.drafts import load_draft
from office.oversight.proceedings.papers import MeetingEdition, find_edition
from office.oversight.proceedings.results import are_related
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.journal_updates import check_requests

DECIDING = ("ResultDeclared", "SheetDeclared", "VoteAnnulled", "ItemDropped")
# A paper that is signed in ink may get its number before its signature.
UNISSUED = (State.SIGNING, State.SIGNED, State.NUMBERED)


class DecidingEvent(Record, frozen=True):
    """The place in the journal of an event that declares or annuls a result, or drops an item."""

    number: int
    digest: bytes


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    """Refuse the signing of a paper that no longer agrees with its meeting's journal.

    That is so if a result was declared or annulled or an item dropped since it was submitted, or if
    the journal would refuse the changes that it asks for.
    """
    edition = _find_unissued(office, paper)
    if edition is None:
        return
    check_requests(office, settings, paper, NOTES)
    if not (later := _decisions_since(settings, edition)):
        return
    if edition.item:  # an appraisal states only its own item's votes
        account = whole_account_since(settings, office, edition.session, later[-1].digest.hex())
        events = [
            account.by_number[decision.number]
            for decision in later
            if decision.number in account.by_number
        ]
        items = {event.item for event in events}
        items.update(*(account.voted_items.get(event.vote, ()) for event in events))
        if not any(are_related(account, edition.item, item) for item in items):
            return
    raise UserError("proceedings.votes_changed")


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    edition = _find_unissued(request.site.office, paper)
    if edition is None or edition.withheld or not request.user.roles_in(edition.session):
        return
    language = request.user.language
    label = text(language, f"proceedings.kind_{edition.paper_kind}")
    for line in fragments_of(edition):
        if line.warning and line.text:
            words = f"{text(language, line.warning)} “{line.text.removeprefix('- ')}”"
            yield SigningNote(words, edition.link, label)
    account = account_for(request, edition.session, strict=True)
    target = target_of(request.site, request.db, edition.paper)
    draft = load_draft(request.db, edition.paper, account, target.title if target else "")
    yield from draft.review.signing_notes(language, edition.link)


def _find_unissued(office: Engine, paper: int) -> MeetingEdition | None:
    """Return the edition with this id if it is a meeting's and is on its way to being issued."""
    with office.connect() as connection:
        return find_edition(connection, outgoing.c.id == paper, outgoing.c.state.in_(UNISSUED))


def _decisions_since(settings: Settings, edition: MeetingEdition) -> list[DecidingEvent]:
    """Return the deciding events that the journal has got since an edition was drafted."""
    event = journal.event.c
    of_meeting = select(event.number, event.digest).where(event.meeting == edition.session)
    with read_live(settings) as connection:
        head = connection.scalar(of_meeting.where(event.digest == bytes.fromhex(edition.head))) or 0
        later = of_meeting.where(event.number > head, event.name.in_(DECIDING))
        return fetch_all(connection, DecidingEvent, later.order_by(event.number))
