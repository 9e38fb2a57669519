"""One vote: its verdict, its figures and, where they are public, its names."""

from starlette.responses import Response

from hub.meeting.kinds import Form
from hub.meeting.rules.thresholds import percent
from office.kit.rendering import format_percent as as_percent
from office.kit.shortcuts import truthy_or_404
from office.public.publishing.resolutions.public import PublishedResolution, resolutions
from office.public.publishing.sessions.public import Session, Vote, overturned_votes, was_annulled
from office.text.official.citations import format_citation
from portal.council.layout import render_page
from portal.kit.requests import PortalRequest
from portal.sessions.context import get_session, show_session
from portal.sessions.delegate_search import search_delegates
from portal.sessions.texts import FOR_TEMPLATES

SILENT = {Form.NAMED: "words.silent", Form.HANDS: "words.silent_hands"}


def page(request: PortalRequest) -> Response:
    session = get_session(request)
    if not (vote := session.vote_by_id.get(request.path["vote"])):
        return _annulled(request, session)
    names, roll = vote.names_apart, session.delegate_by_key
    voters = [roll[key] for key in names if key in roll]
    label_keys = {
        "not_voted": SILENT.get(vote.form, "words.silent_ballots"),
        "unissued": "boxed.unissued",
    }
    label_keys |= {why: f"words.unreached.{why}" for why in vote.unreached}

    def share(part: int, whole: int) -> str:
        """Format a percentage in the visitor's language."""
        written = as_percent(percent(part, whole))
        return written if request.language == "vi" else "".join(written.replace(",", ".").split())

    return show_session(
        request,
        "sessions/vote.html",
        session,
        vote=vote,
        citation=format_citation(vote.citation, "vi"),
        item=session.item_by_id.get(vote.item),
        share=share,
        names=names,
        label=lambda choice: request.t(label_keys.get(choice, f"words.{choice}")),
        voters={
            value: [delegate for delegate in voters if names[delegate.key] == value]
            for value in vote.counts_apart
        },
        sought=search_delegates(request, voters),
        resolutions=_issued(request, vote),
    )


def _annulled(request: PortalRequest, session: Session) -> Response:
    """Answer 410 for a published vote that counts no longer, and 404 for any other.

    The page names the vote only if the list of votes does.
    """
    id = request.path["vote"]
    truthy_or_404(was_annulled(request.db, session.id, id, request.now))
    listed = overturned_votes(request.db, session, request.now)
    vote = next((vote for vote in listed if vote.id == id), None)
    return render_page(
        request, "sessions/annulled.html", 410, **FOR_TEMPLATES, session=session, vote=vote
    )


def _issued(request: PortalRequest, vote: Vote) -> list[PublishedResolution]:
    if not vote.item:
        return []
    every = resolutions(request.db, request.now, imported=False, tasks=False)
    return [
        resolution
        for resolution in every
        if (resolution.session, resolution.item) == (vote.session, vote.item)
    ]
