"""Shows signers a paper's warnings, and stops a paper whose votes or requested notes changed."""

from collections.abc import Iterator
from typing import Any

from sqlalchemy import Engine, Row, select

from db import journal
from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.database.live import read_live
from office.kit.slice import SigningNote
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.paperwork.journal_updates import check_requests
from office.proceedings.amending import NOTES
from office.proceedings.appraisals import target_of
from office.proceedings.corrections import lines_of
from office.proceedings.drafts import load_draft
from office.proceedings.papers import EDITIONS, Kind, Paper
from office.proceedings.results import are_related
from office.record.loader import account_for, whole_account_since

DECIDING = ("ResultDeclared", "SheetDeclared", "VoteAnnulled", "ItemDropped")
# A paper that is signed in ink may get its number before its signature.
UNISSUED = (State.SIGNING, State.SIGNED, State.NUMBERED)


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    edition = _unissued(office, paper)
    if edition is None:
        return
    check_requests(office, settings, paper, NOTES)
    if not (later := _decisions_since(settings, edition)):
        return
    if edition.item:  # an appraisal states only its own item's votes
        account = whole_account_since(settings, office, edition.session, later[-1].digest.hex())
        events = [account.by_number[row.number] for row in later if row.number in account.by_number]
        items = {event.item for event in events}
        items.update(*(account.voted_items.get(event.vote, ()) for event in events))
        if not any(are_related(account, edition.item, item) for item in items):
            return
    raise UserError("proceedings.votes_changed")


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    edition = _unissued(request.site.office, paper)
    if edition is None or edition.withheld or not request.user.roles_in(edition.session):
        return
    language = request.user.language
    label = text(language, f"proceedings.kind_{edition.paper_kind}")
    for line in lines_of(edition):
        if line.warning and line.text:
            words = f"{text(language, line.warning)} “{line.text.removeprefix('- ')}”"
            yield SigningNote(words, edition.link, label)
    account = account_for(request, edition.session, strict=True)
    own = Paper(edition.session, Kind(edition.paper_kind), edition.item)
    with request.site.office.connect() as connection:
        target = target_of(request.site, connection, own)
        draft = load_draft(connection, own, account, target.title if target else "")
    yield from draft.review.signing_notes(language, edition.link)


def _unissued(office: Engine, paper: int) -> Row[Any] | None:
    query = EDITIONS.where(outgoing.c.id == paper, outgoing.c.state.in_(UNISSUED))
    with office.connect() as connection:
        return connection.execute(query).first()


def _decisions_since(settings: Settings, edition: Row[Any]) -> list[Row[Any]]:
    event = journal.event.c
    own = select(event.number, event.digest).where(event.meeting == edition.session)
    with read_live(settings) as connection:
        head = connection.scalar(own.where(event.digest == bytes.fromhex(edition.head))) or 0
        later = own.where(event.number > head, event.name.in_(DECIDING))
        return list(connection.execute(later.order_by(event.number)))
