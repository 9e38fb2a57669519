"""Makes pages of a file, looks for secrecy stamps on them, and erases what must not be kept.

A secrecy stamp, such as "MẬT", marks a state secret. A `bench` is a `Workspace`.
"""

from office.sessions.documents.pipeline.erasure import erase, is_erasing
from office.sessions.documents.pipeline.parts import Part, missing_parts
from office.sessions.documents.pipeline.queue import (
    FINAL_KEYS,
    PASSWORD_KEYS,
    render_again,
    start_rendition,
    unread_scans,
)

__all__ = [
    "FINAL_KEYS",
    "PASSWORD_KEYS",
    "Part",
    "erase",
    "is_erasing",
    "missing_parts",
    "render_again",
    "start_rendition",
    "unread_scans",
]
