"""Decides whether a paper can only be signed in ink."""

from collections.abc import Iterable

from sqlalchemy import select

from hub.meeting.kinds import Mark
from hub.meeting.sitting.outline import Outline
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.kit.database.records import fetch_all
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import OutgoingPaper, PaperSigner, signers


def is_trial(request: PageRequest, paper: OutgoingPaper) -> bool:
    """Return whether the paper is of a demonstration or rehearsal.

    A test certificate may sign such a paper.
    """
    return _is_trial(request, paper, known_outlines(request.site, request.user))


def _is_trial(request: PageRequest, paper: OutgoingPaper, outlines: dict[int, Outline]) -> bool:
    """Do the same with the `outlines` of the sessions that the user knows already loaded."""
    scheduled = request.site.sessions.schedule().outlines
    if paper.session is not None and (outline := scheduled.get(paper.session)):
        return outline.mark is not None
    # A paper of no session is made up only where every session is.
    return {entry.mark for entry in outlines.values()} == {Mark.DEMONSTRATION}


def needs_ink(request: PageRequest, paper: OutgoingPaper) -> bool:
    """Return whether the paper awaits signatures that cannot be digital."""
    return paper.id in needing_ink(request, [paper])


def needing_ink(request: PageRequest, papers: Iterable[OutgoingPaper]) -> set[int]:
    """Return the ids of those papers that await signatures that cannot be digital.

    That is so if the next signer has no account, or if no certificate authority is trusted and the
    paper is a real one.
    """
    signing = {paper.id: paper for paper in papers if paper.state == State.SIGNING}
    if not signing:
        return set()
    query = select(signers).where(signers.c.outgoing.in_(signing), signers.c.signed_at.is_(None))
    last_first = fetch_all(request.db, PaperSigner, query.order_by(signers.c.id.desc()))
    next_signers = {signer.outgoing: signer.person for signer in last_first}
    ids = {id for id, person in next_signers.items() if not person}
    if any(request.site.auth.settings.signing_roots_dir.glob("*")):
        return ids
    outlines = known_outlines(request.site, request.user)
    return ids | {id for id, paper in signing.items() if not _is_trial(request, paper, outlines)}
