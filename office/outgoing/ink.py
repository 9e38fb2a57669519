"""Decides whether a paper can only be signed in ink."""

from typing import Any

from sqlalchemy import Row

from hub.meeting.kinds import Mark
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.outgoing.operations import State, next_signer


def is_trial(request: PageRequest, paper: Row[Any]) -> bool:
    """Tell whether the paper is made up, so that a test certificate may sign it."""
    outlines = known_outlines(request.site, request.user)
    if outline := request.site.sessions.schedule().outlines.get(paper.session):
        return outline.mark is not None
    # A paper of no session is made up only where every session is.
    return {entry.mark for entry in outlines.values()} == {Mark.DEMONSTRATION}


def needs_ink(request: PageRequest, paper: Row[Any]) -> bool:
    """Tell whether the paper awaits signatures that cannot be digital."""
    if paper.state != State.SIGNING:
        return False
    with request.site.office.connect() as connection:
        signer = next_signer(connection, paper.id)
    if signer and not signer.person:
        return True
    trusted = any(request.site.auth.settings.signing_roots_dir.glob("*"))
    return not (trusted or is_trial(request, paper))
