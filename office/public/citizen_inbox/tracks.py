"""The inbox's tracks."""

from office.public.citizen_inbox.erasure import erase_submission
from office.public.citizen_inbox.rules import TrackName
from office.public.citizen_inbox.status import status
from office.public.submissions.tracks import Track

TRACKS = {
    name: Track(
        name=name,
        words=f"citizen_inbox.track_{name}",
        status=status,
        erase=erase_submission,
        confidential=name == TrackName.COMPLAINT,
    )
    for name in TrackName
}
