"""The story of a case as it is told outside. No step's own text is public: nobody has passed it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.clock import hall_time
from office.feedback.public import Eyes, is_open_to
from office.feedback.rules import Step
from office.feedback.tables import steps

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.feedback.rules import Case

TOLD = (
    *(Step.ROUTED, Step.PASSED_ON, Step.HANDED_BACK, Step.REJECTED, Step.MERGED, Step.ASKED),
    *(Step.RESUMED, Step.EXTENDED, Step.PUBLISHED, Step.CONFIRMED, Step.REOPENED, Step.DISPUTED),
)


class Told(Struct, frozen=True):
    on: date
    step: Step
    body: str = ""
    due: date | None = None
    text: str = ""  # for the reporter: the question, or why more time was granted


def story_of(connection: Connection, case: Case, eyes: Eyes = Eyes.PUBLIC) -> list[Told]:
    """An imported case has no steps, and a previewed answer none yet: their days tell it."""
    story, why = [Told(case["received_on"], Step.RECEIVED)], ""
    for it in connection.execute(select(steps).filter_by(feedback=case["id"]).order_by(steps.c.id)):
        why = it.text if it.step == Step.EXTENSION_ASKED else why
        if it.step in TOLD:
            names = it.step in (Step.ROUTED, Step.PASSED_ON) and is_open_to(case, eyes)
            said = {Step.ASKED: it.text, Step.EXTENDED: why} if eyes == Eyes.REPORTER else {}
            facts = it.body if names else "", it.day, said.get(it.step, "")
            story.append(Told(hall_time(it.at).date(), Step(it.step), *facts))
    answered = sum(it.step == Step.PUBLISHED for it in story) > bool(case["reopened_on"])
    if case["published_on"] and not answered:
        story.append(Told(case["published_on"], Step.PUBLISHED))
    return story
