"""The preview of a session as a page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.preview.view import View
from office.kit.rendering import show
from office.session.importing.changes import changes, sitting_said
from office.session.importing.differences import differences, settled
from office.session.importing.labels import labels_in
from office.session.importing.rules import kept_staff
from office.session.importing.storing import open_to
from office.session.seats.picture import picture_of

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.base import Refused
    from hub.web.asking import Ask
    from office.session.importing.preparing import Prepared

MOST_OFFERED = 12  # sessions to be replaced, the latest; any other is opened first


def preview_page(ask: Ask, found: Prepared, refusal: Refused | None = None) -> Response:
    """Show what was read, what is asked, and what would be stored."""
    work, plan, language = found.work, found.plan, ask.here.language
    reading, stored = work.placed.reading, open_to(ask)
    waiting = [number for number, one in stored.items() if not one.begun][:MOST_OFFERED]
    return show(
        ask,
        "importing/preview.html",
        400 if refusal else 200,
        **found._replace(refusal=refusal or found.refusal)._asdict(),
        **_changes(found, language),
        marks={"seen": found.seen, "over": found.over},
        upload=ask.path["upload"],
        again="again" in ask.query,
        form=ask.form,
        view=View(reading.review, reading.problems, work.decisions, labels_in(language), ask.query),
        targets={key: one for key, one in stored.items() if key in (*waiting, work.placed.target)},
        kept=kept_staff(found.match.plan, found.before) if found.before else (),
        sittings=[sitting_said(one) for one in plan.sittings],
        picture=picture_of(plan.seats, plan.people),
    )


def _changes(found: Prepared, language: str) -> dict[str, object]:
    if found.target is None or not found.work.placed.reading.acceptable:
        return {"differences": None}
    old = found.target.meeting
    differing = settled(differences(old, found.plan), found.match)
    return {"differences": differing, "changes": changes(differing, old, found.plan, language)}
