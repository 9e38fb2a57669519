"""The minutes on a session's checklist."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.hooks import ChecklistItem, Phase
from office.record.minutes.access import OPEN
from office.record.minutes.queries import load_history
from office.session.access import SessionContext


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield the checklist's line that says how far the minutes are."""
    t = partial(text, request.user.language)
    with request.site.office.connect() as connection:
        course = load_history(connection, context.number)
    if course.issued:
        detail = course.issued[0].notation
    elif course.under_way:
        detail = t("minutes.step_submitted")
    else:
        detail = t("minutes.step_returned" if course.returned else "minutes.step_draft")
    yield ChecklistItem(
        phase=Phase.RECORD,
        title=t("minutes.title"),
        detail=detail,
        act=t("minutes.open"),
        path=OPEN.format(session=context.number),
        done=bool(course.standing),
    )
