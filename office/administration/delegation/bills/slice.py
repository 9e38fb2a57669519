"""Register the pages of draft laws."""

from msgspec.structs import replace

from hub.web.access import DEPUTIES, SEAT_DOOR
from office.administration.delegation.bills import own_views, views
from office.administration.delegation.bills.comments import remove_comment
from office.administration.delegation.bills.paper import load_report
from office.administration.delegation.bills.register import BILLS, OWN
from office.kit.register import register_slice
from office.kit.rights.groups import DELEGATION_STAFF
from office.kit.slice import Area, Entry, Page
from office.kit.workspaces import (
    serves_delegation,
)
from office.papers.paperwork.drafts import DRAFT_LOADERS

ONE = f"{BILLS.path}/{{id}}"
_REGISTER = register_slice(BILLS, Area.DOCUMENTS)

SLICE = replace(
    _REGISTER,
    pages=[
        *(page for page in _REGISTER.pages if page.path != ONE),
        Page(ONE, DELEGATION_STAFF, views.detail, views.detail),
        Page(f"{ONE}/remove", DELEGATION_STAFF, post=remove_comment),
        Page(OWN, DEPUTIES, own_views.index, doors=SEAT_DOOR),
        Page(f"{OWN}/{{id}}", DEPUTIES, own_views.detail, own_views.detail, doors=SEAT_DOOR),
        Page(f"{OWN}/{{id}}/remove", DEPUTIES, post=remove_comment, doors=SEAT_DOOR),
        Page(f"{OWN}/{{id}}/files/{{file}}", DEPUTIES, own_views.file, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.DOCUMENTS, "bills.title", BILLS.path, shown=serves_delegation, order=6)],
    hooks=[*_REGISTER.hooks, DRAFT_LOADERS.implement({"bill": load_report})],
    today=views.today,
    manual="delegation",
)
