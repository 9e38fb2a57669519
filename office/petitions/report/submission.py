"""Lists who signs for the council or the delegation, for supervision's papers."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.meeting.people import Role
from office.kit.council.workspace import (
    for_delegation,
)
from office.official.document import Signer
from office.outgoing.issuers import delegation_signers
from office.paperwork.signers import CAPACITIES, capacity_by_post
from office.petitions.report.paper import OFFICIAL

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting
    from hub.web.requests import PageRequest


def signers_for(request: PageRequest) -> dict[str, Signer]:
    """Return who signs for the body of the current workspace."""
    if for_delegation():
        return delegation_signers(request)
    return signers_in(request.site.council_session())


def signers_in(meeting: Meeting) -> dict[str, Signer]:
    """Return the presidium by account: the council's chair first, then its deputy chairs."""
    t, result = partial(text, OFFICIAL), {}
    leading = [entry for entry in meeting.people.values() if Role.PRESIDIUM in entry.roles]
    for person in sorted(
        leading, key=lambda entry: CAPACITIES.index(capacity_by_post(entry.title))
    ):
        post = capacity_by_post(person.title)
        below = "" if post == "presiding" else "\n" + t(f"resolutions.as_{post}")
        result[person.id] = Signer("chair", t("report.on_behalf") + below, person.name, person.id)
    return result
