"""The history of a case as it is shown outside.

No step's own text is public, because the centre has not approved it.
"""

from datetime import date

from msgspec import Struct
from sqlalchemy import Connection

from hub.clock import localtime
from office.casework.feedback import additions, store
from office.casework.feedback.public import ViewerKind, is_open_to
from office.casework.feedback.rules import Step
from office.casework.feedback.tables import FeedbackCase

PUBLIC_STEPS = (
    *(Step.ROUTED, Step.PASSED_ON, Step.HANDED_BACK, Step.REJECTED, Step.MERGED, Step.ASKED),
    *(Step.RESUMED, Step.EXTENDED, Step.PUBLISHED, Step.CONFIRMED, Step.REOPENED, Step.DISPUTED),
    Step.RESTORED,
)
REPORTER_STEPS = Step.ADDED, Step.PHOTO_ADDED, Step.RELAYED


class PublicEvent(Struct, frozen=True):
    on: date
    step: Step
    body: str = ""
    due: date | None = None
    text: str = ""  # for the reporter: the question, their remark, or why more time was granted


def public_history(
    connection: Connection, case: FeedbackCase, viewer: ViewerKind = ViewerKind.PUBLIC
) -> list[PublicEvent]:
    """Return the events of a case that a viewer may see, oldest first.

    An imported case, or an answer in preview, may lack its steps. Its dates stand in for them.
    """
    events = [PublicEvent(case.received_on, Step.RECEIVED)]
    is_reporter = viewer == ViewerKind.REPORTER
    extension_reason = ""
    remarks = iter(additions.list_remarks(connection, case.id) if is_reporter else ())
    for step in store.list_steps(connection, case.id):
        if step.step == Step.EXTENSION_ASKED:
            extension_reason = step.text
        if step.step == Step.RECEIVED and events[-1].step in (Step.MERGED, Step.REJECTED):
            # Earlier releases stored a restoration as a second RECEIVED.
            events.append(PublicEvent(localtime(step.at).date(), Step.RESTORED))
        elif step.step in PUBLIC_STEPS or (is_reporter and step.step in REPORTER_STEPS):
            kind = Step(step.step)
            names_body = kind in (Step.ROUTED, Step.PASSED_ON) and is_open_to(case, viewer)
            body = step.body if names_body else ""
            for_reporter = {Step.ASKED: step.text, Step.EXTENDED: extension_reason}
            text = for_reporter.get(kind, "") if is_reporter else ""
            text = next(remarks, "") if kind == Step.ADDED else text
            events.append(PublicEvent(localtime(step.at).date(), kind, body, step.day, text))
    publications = sum(event.step == Step.PUBLISHED for event in events)
    earlier_answers = 1 if case.reopened_on else 0
    if case.published_on and publications <= earlier_answers:
        events.append(PublicEvent(case.published_on, Step.PUBLISHED))
    return events
