"""Keep closed business out of a printout, or mark every page of it.

A meeting has `privacy.veils` if any of its record is hidden for that reason.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.kinds import ResultStatus, VoteStage
from hub.meeting.public_record import public_record
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.effective_results import results_of
from office.text.official.document import Paragraph, Printout

if TYPE_CHECKING:
    from office.sessions.session.paper.sheets import PrintRequest


def filtered_report(make: Callable[[PrintRequest], Printout], request: PrintRequest) -> Printout:
    """Return the report that `make` builds, without its closed business.

    If the request asks for closed business, return the whole report, marked as confidential.
    """
    whole = make(request)
    if not request.meeting.privacy.veils:
        return whole
    public = make(replace(request, meeting=printable(request.meeting)))
    if public == whole:
        return whole
    if request.with_closed:
        return _marked(whole, request)
    note = Paragraph(request.say("closed_omitted"))
    return replace(public, blocks=(*public.blocks, note), closed_business="omitted")


def marked_form(printout: Printout, request: PrintRequest) -> Printout:
    """Mark a ballot or counting form as confidential if it is about closed business.

    It is marked and not filtered, because the vote cannot be held without it.
    """
    meeting, public = request.meeting, public_record(request.meeting)
    vote, item = request.vote, meeting.items.get(request.item or "")
    if vote:
        closed = vote.id not in public.votes or public.votes[vote.id].reason != vote.reason
    else:
        closed = item is not None and public.items[item.id].title != item.title
    pending = vote is None or vote.declared_at is None
    is_confidential = closed or (pending and sits_in_private(meeting))
    return _marked(printout, request) if is_confidential else printout


def _marked(printout: Printout, request: PrintRequest) -> Printout:
    """Return the printout marked as confidential."""
    mark = " · ".join(filter(None, (request.say("mark_closed"), printout.mark)))
    return replace(printout, mark=mark, closed_business="included")


def printable(meeting: Meeting) -> Meeting:
    """Return the meeting's public record, with replaced results treated as annulled.

    Otherwise a result that a closed vote has replaced would seem to stand.
    """
    public, results = public_record(meeting), results_of(meeting)
    replaced = {
        key: replace(vote, stage=VoteStage.ANNULLED)
        for key, vote in public.votes.items()
        if results.status.get(key) is ResultStatus.REPLACED
        or not public.votes.keys() >= set(results.replaced_by(key))
    }
    return replace(public, votes=public.votes | replaced)
