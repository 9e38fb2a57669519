"""Registers the pipeline's jobs, and the question about a held file."""

from hub.auth.posts import POST_HOLDERS
from hub.web.access import InAnySession
from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import Page, Slice
from office.sessions.documents.pipeline import held_views
from office.sessions.documents.pipeline.erasure import FINISH_ERASING
from office.sessions.documents.pipeline.queue import RENDER

SLICE = Slice(
    # The page opens only for the file's uploader.
    pages=[
        Page(
            held_views.PATH,
            InAnySession(OFFICE_AND_DESK | POST_HOLDERS),
            get=held_views.ask,
            post=held_views.decide,
        )
    ],
    jobs=[RENDER, FINISH_ERASING],
    today=held_views.today,
    manual="hidden-content",
)
