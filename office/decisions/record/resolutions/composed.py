"""Composes the text of a resolution that has no draft from the results of an election."""

from collections.abc import Callable, Collection, Iterable

from sqlalchemy import Connection, Engine

from hub.meeting.agenda.confirmations import ON_AN_ELECTION
from hub.meeting.agenda.purposes import says
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from office.decisions.record.account import Account
from office.decisions.record.loader import meeting_in
from office.decisions.record.resolutions.decided import DraftDecision
from office.decisions.record.resolutions.store import resolutions_by_item, store_text
from office.decisions.record.resolutions.text.extraction import extract_draft
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.text.official.document import Official

# Words a resolution that was adopted without a draft, given its vote and the secret items.
# Only the first is used.
COMPOSE_RESOLUTION: Hook[Callable[[Meeting, str, Collection[str]], Official | None]] = Hook()


def compose_texts(
    office: Engine, settings: Settings, account: Account, adopted: Iterable[DraftDecision]
) -> dict[str, Official]:
    """Return the texts of newly adopted resolutions on elections, by the ids of their votes.

    The first module that offers `compose_resolution` words them. Return none if no module does.
    """
    with office.connect() as connection:
        known = {
            item: row.basis
            for item, row in resolutions_by_item(connection, account.session).items()
        }
    votes = [
        decided.vote
        for decided in adopted
        if known.get(decided.item) != decided.basis
        and says(ON_AN_ELECTION, f"nghị quyết {decided.title}")
    ]
    compose = next(iter(implementations_of(COMPOSE_RESOLUTION)), None)
    if not (votes and compose):
        return {}
    meeting = meeting_in(settings, office, account.session)
    return {vote: paper for vote in votes if (paper := compose(meeting, vote, account.secret))}


def store_composed(connection: Connection, id: int, paper: Official) -> None:
    """Store a composed text as the draft, and ask the clerk to check it."""
    _, draft = extract_draft(list(paper.blocks))
    store_text(connection, id, title=paper.title, draft=draft, doubts=["composed"], details=None)
