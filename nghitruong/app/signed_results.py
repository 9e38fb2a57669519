"""Keeps a result from being annulled or replaced once its paper is signed.

Signatures are in the office's database, which all hubs share, and not in the journal.
"""

import logging

from sqlalchemy import Engine, select

from hub.errors import UserError
from hub.meeting.base import Command
from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.overturned_results import overturned_items

log = logging.getLogger(__name__)


def refuse_signed(office: Engine, session: int, meeting: Meeting, command: Command) -> None:
    """Raise UserError if the command would overturn a result that a signed paper rests on."""
    items = overturned_items(meeting, command)
    closed = meeting.session.stage is Stage.CLOSED
    if meeting.host:  # a body submits its papers as soon as its sitting has ended
        closed |= all(sitting.stage is Stage.CLOSED for sitting in meeting.sittings.values())
    if items is None or not (items or closed):
        return
    try:
        resolutions, minutes = _signatures(office, session, items)
    except Exception as error:
        # A sitting goes on without the office, which later reports a paper that lost its vote.
        log.warning("signatures could not be read: %s", type(error).__name__)
        if closed:
            raise UserError("signatures_unknown") from error
        return
    if any(resolutions):
        raise UserError("resolution_signed")
    if closed and minutes and not resolutions:
        raise UserError("minutes_signed")


def _signatures(office: Engine, session: int, items: set[str]) -> tuple[list[bool], bool]:
    """Return whether each resolution of these items is signed, and whether another paper is."""
    from office.decisions.record.resolutions.store import subject_of
    from office.decisions.record.resolutions.tables import resolutions, texts
    from office.papers.outgoing.operations import State  # a hub starts without the office
    from office.papers.outgoing.tables import outgoing

    states = State.SIGNED, State.NUMBERED, State.ISSUED
    papers = select(outgoing.c.subject).filter_by(session=session)
    resolution_items = select(resolutions.c.item).filter_by(session=session)
    with office.connect() as connection:
        signed = set(connection.scalars(papers.where(outgoing.c.state.in_(states))))
        adopted = set(connection.scalars(resolution_items.join(texts).where(texts.c.basis != "")))
    signed_by_item = {item: subject_of(session, item) in signed for item in items}
    existing = [
        is_signed for item, is_signed in signed_by_item.items() if is_signed or item in adopted
    ]
    names = ("minutes", "conclusions", "hearing", *(f"appraisal-{item}" for item in items))
    others = {f"minutes:{session}", *(f"proceedings:{session}:{name}" for name in names)}
    corrected = {subject.rpartition(":replaces-")[0] for subject in signed}
    return existing, bool((signed | corrected) & others)
