"""The office's pages that whoever leads a body's meeting opens with a PIN, on any device.

A row is the one upload, document or paper that a path names.
"""

from office.kit.meeting_pages import EVERY_MEETING
from office.kit.slice import SESSION

# The guard checks that the user leads the meeting in the path.
OF_ONE_MEETING = (
    "/office/meetings/{session}/",
    *(f"{SESSION}/{segment}/" for segment in EVERY_MEETING),
)
# The guard checks only that they lead some meeting. Each handler must refuse all other rows.
OF_ONE_ROW = frozenset(
    {
        "/office/uploads/{upload}",
        "/office/documents/versions/{version}",
        "/office/documents/versions/{version}/original",
        "/office/signing",
        "/office/signing/sign",
        "/office/signing/token/{upload}",
        "/office/signing/plugin/{key}",
        *(f"/office/signing/{{id}}{page}" for page in ("", "/pdf", "/page", "/check", "/return")),
    }
)


def opens_by_pin(route: str) -> bool:
    """Return whether a meeting's leader may open this route after signing in with only a PIN."""
    return route == SESSION or route in OF_ONE_ROW or f"{route}/".startswith(OF_ONE_MEETING)
