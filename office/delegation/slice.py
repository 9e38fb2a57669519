"""Register the pages of the delegation and its members."""

from office.delegation import views
from office.delegation.routing import workspace_of_subject
from office.delegation.views import PATH
from office.kit.rights.groups import DELEGATION_STAFF
from office.kit.roles import CARD_ISSUERS
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.workspaces import (
    serves_delegation,
)
from office.tasks.giving.queries import SUBJECT_WORKSPACE

SLICE = Slice(
    pages=[
        Page(PATH, DELEGATION_STAFF, views.index),
        Page(f"{PATH}/members/new", CARD_ISSUERS, views.member, views.member),
        Page(f"{PATH}/members/{{id}}", CARD_ISSUERS, views.member, views.member),
    ],
    entries=[
        Entry(
            Area.SETTINGS,
            "delegation.of_delegation",
            PATH,
            shown=serves_delegation,
            parent="/office/roster",
        )
    ],
    hooks=[SUBJECT_WORKSPACE.implement(workspace_of_subject)],
    manual="delegation",
)
