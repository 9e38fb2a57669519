"""Registers the audit log's pages, its collector and the job that sends to it."""

from office.administration.admin.audit import forwarding, views
from office.administration.admin.pages import LOG_PATH
from office.kit.connections import SERVICE_CONNECTIONS
from office.kit.roles import ADMINISTRATOR
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(LOG_PATH, ADMINISTRATOR, get=views.show),
        Page(f"{LOG_PATH}/export", ADMINISTRATOR, get=views.export),
    ],
    jobs=[forwarding.FORWARD],
    hooks=[SERVICE_CONNECTIONS.implement([forwarding.CONNECTION])],
    manual="audit-log",
)
