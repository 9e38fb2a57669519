"""One to-do each for the findings to submit, to put on an agenda and to take off one."""

from collections.abc import Iterator

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.rights import actor_of, may
from office.kit.rights.groups import OFFICE
from office.kit.today import Todo
from office.legal_review.agenda import next_meetings, obsolete_items, placements_of
from office.legal_review.queries import IN_PROGRESS, WRITE, cite, load_findings
from office.legal_review.rules import ESCALATED, PATH, State


def today(request: PageRequest) -> Iterator[Todo]:
    """An act that nobody has reviewed is no to-do, since the law sets no date for that."""
    if not request.user.may(WRITE.allowed):
        return
    with request.site.office.connect() as connection:
        found = load_findings(connection, IN_PROGRESS, request.today)
        obsolete = obsolete_items(connection, request) if request.user.may(OFFICE) else []
    own = [finding for finding in found if may(actor_of(request), WRITE, finding.row)]
    piles = {"submit": [one for one in own if one.state is State.DRAFT and one.is_editable]}
    placed = placements_of(request.site, own) if own else []
    piles["agenda"] = [
        finding
        for finding in own
        if finding.state in ESCALATED and request.user.may(OFFICE)
        if (meetings := next_meetings(request.site, finding, placed))
        if not any(meeting.has_item for meeting in meetings)
    ]
    piles["remove"] = list({finding.row.id: finding for finding, _ in obsolete}.values())
    language = request.user.language
    for name, pile in piles.items():
        if pile:
            is_listed = len(pile) > 1 and name != "remove"  # the list shows those in progress
            yield Todo(
                title=text(language, f"legal_review.todo_{name}", count=len(pile)),
                detail=cite(pile[0].act) if len(pile) == 1 else "",
                path=f"{PATH}?view=open" if is_listed else pile[0].act.path,
                act=text(language, "registers.open"),
            )
