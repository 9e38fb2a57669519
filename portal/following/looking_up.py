"""One field for a code or a whole link. It is posted, since a link holds a key."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.base import Refused
from office.feedback import identity
from office.feedback.links import holder, key_in
from portal.following.showing import draw, found, own_page

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit


def page(visit: Visit) -> Response:
    return find(visit) if visit.query.get("code") else draw(visit, "look_up", typed="")


def find(visit: Visit) -> Response:
    typed = (visit.form or visit.query).get("code", "")[:500]
    try:
        with visit.office.connect() as connection:
            row = found(connection, typed)
            reporter = holder(connection, identity.key_of(visit.settings), row["id"], typed)
    except Refused as refusal:
        return draw(visit, "look_up", refusal, typed=typed)
    if reporter:
        return own_page(visit, reporter, key_in(typed))
    return visit.go(f"/feedback/{row['code']}")
