"""The home page's invitation to send a question for a questioning session."""

from office.public.publishing.sessions.public import Session
from office.public.voter_questions.queries import open_session
from portal.kit.requests import PortalRequest
from portal.live.public_state import get_live_view


def teaser(request: PortalRequest) -> Session | None:
    """Return the session that takes voters' questions, or None if there is none.

    Also return None during a sitting, when the home page's live section has the invitation.
    """
    session = open_session(request.db, request.now)
    return session if session and not get_live_view(request).under_way else None
