"""Registers the pages, the job and the connections of phone signing."""

from hub.web.access import InAnySession
from office.kit.connections import SERVICE_CONNECTIONS
from office.kit.slice import Page, Slice
from office.papers.signing.mobile import views
from office.papers.signing.mobile.connections import CONNECTIONS
from office.papers.signing.mobile.jobs import SIGN
from office.papers.signing.mobile.store import PATH
from office.papers.signing.papers import SIGNERS

SLICE = Slice(
    pages=[
        Page(PATH, InAnySession(SIGNERS), views.index, views.save),
        Page(f"{PATH}/{{id}}", InAnySession(SIGNERS), views.show_batch, views.cancel),
    ],
    jobs=[SIGN],
    hooks=[SERVICE_CONNECTIONS.implement(CONNECTIONS)],
    today=views.today,
    manual="signing",
)
