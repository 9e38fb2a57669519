"""The convening notice's step on a session's checklist."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.meeting.conditions import has_begun
from hub.web.requests import PageRequest
from office.planning.convening.queries import issue_of
from office.planning.convening.registration import blank_labels
from office.planning.convening.views import draft
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import ChecklistItem, Phase


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield the step "send the notice", which is done unless the notice has changed since."""
    t = partial(text, request.user.language)
    summons = draft(request.db, request, context)
    issue = issue_of(request.db, context.number)
    begun = has_begun(context.meeting)
    sent = issue is not None and (begun or issue.summons == summons)
    if issue and sent:
        detail = t("convening.step_sent", count=len(issue.roster))
    elif summons is None:
        detail = t("convening.unready")
    elif summons.blanks:
        detail = t(
            "convening.step_blanks", blanks=blank_labels(request.user.language, summons.blanks)
        )
    else:
        detail = t("convening.changed" if issue else "convening.step_unsent")
    yield ChecklistItem(
        phase=Phase.NOTICE,
        title=t("convening.title"),
        detail=detail,
        act=t("convening.see_notice"),
        path=f"{context.path}/convening",
        done=sent,
        optional=begun or summons is None or summons.first_day <= request.today,
    )
