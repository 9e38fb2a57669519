"""One to-do each for the findings to submit, to put on an agenda and to take off one."""

from collections.abc import Iterator

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.rights import actor_of, may
from office.kit.rights.groups import OFFICE
from office.kit.today import Todo
from office.oversight.legal_review.agenda import next_meetings, obsolete_items, placements_of
from office.oversight.legal_review.queries import IN_PROGRESS, WRITE, cite, load_findings
from office.oversight.legal_review.rules import ESCALATED, PATH, State


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each group of findings that waits for the user.

    An act that nobody has reviewed is no to-do, since the law sets no date for that.
    """
    if not request.user.may(WRITE.allowed):
        return
    found = load_findings(request.db, IN_PROGRESS, request.today)
    obsolete = obsolete_items(request.db, request) if request.user.may(OFFICE) else []
    writable = [finding for finding in found if may(actor_of(request), WRITE, finding.row)]
    groups = {
        "submit": [
            finding for finding in writable if finding.state is State.DRAFT and finding.is_editable
        ]
    }
    placed = placements_of(request.site, writable) if writable else []
    groups["agenda"] = [
        finding
        for finding in writable
        if finding.state in ESCALATED and request.user.may(OFFICE)
        if (meetings := next_meetings(request.site, finding, placed))
        if not any(meeting.has_item for meeting in meetings)
    ]
    groups["remove"] = list({finding.row.id: finding for finding, _ in obsolete}.values())
    language = request.user.language
    for name, group in groups.items():
        if group:
            is_listed = len(group) > 1 and name != "remove"  # the list shows those in progress
            yield Todo(
                title=text(language, f"legal_review.todo_{name}", count=len(group)),
                detail=cite(group[0].act) if len(group) == 1 else "",
                path=f"{PATH}?view=open" if is_listed else group[0].act.path,
                act=text(language, "registers.open"),
            )
