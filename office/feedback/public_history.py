"""The story of a case as it is told outside. No step's own text is public: nobody has passed it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.clock import localtime
from office.feedback.public import ViewerKind, is_open_to
from office.feedback.rules import Step
from office.feedback.tables import steps

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.feedback.rules import Case

TOLD = (
    *(Step.ROUTED, Step.PASSED_ON, Step.HANDED_BACK, Step.REJECTED, Step.MERGED, Step.ASKED),
    *(Step.RESUMED, Step.EXTENDED, Step.PUBLISHED, Step.CONFIRMED, Step.REOPENED, Step.DISPUTED),
    Step.RESTORED,
)
TOLD_TO_REPORTER = Step.ADDED, Step.PHOTO_ADDED, Step.RELAYED


class PublicEvent(Struct, frozen=True):
    on: date
    step: Step
    body: str = ""
    due: date | None = None
    text: str = ""  # for the reporter: the question, or why more time was granted


def public_history(
    connection: Connection, case: Case, viewer: ViewerKind = ViewerKind.PUBLIC
) -> list[PublicEvent]:
    """An imported case has no steps, and a previewed answer none yet: their days tell it."""
    story, reason = [PublicEvent(case["received_on"], Step.RECEIVED)], ""
    for row in connection.execute(
        select(steps).filter_by(feedback=case["id"]).order_by(steps.c.id)
    ):
        reason = row.text if row.step == Step.EXTENSION_ASKED else reason
        if row.step == Step.RECEIVED and story[-1].step in (Step.MERGED, Step.REJECTED):
            story.append(PublicEvent(localtime(row.at).date(), Step.RESTORED))  # its former name
        elif row.step in TOLD or (viewer == ViewerKind.REPORTER and row.step in TOLD_TO_REPORTER):
            names = row.step in (Step.ROUTED, Step.PASSED_ON) and is_open_to(case, viewer)
            said = (
                {Step.ASKED: row.text, Step.EXTENDED: reason}
                if viewer == ViewerKind.REPORTER
                else {}
            )
            facts = row.body if names else "", row.day, said.get(row.step, "")
            story.append(PublicEvent(localtime(row.at).date(), Step(row.step), *facts))
    answered = sum(public_event.step == Step.PUBLISHED for public_event in story) > bool(
        case["reopened_on"]
    )
    if case["published_on"] and not answered:
        story.append(PublicEvent(case["published_on"], Step.PUBLISHED))
    return story
