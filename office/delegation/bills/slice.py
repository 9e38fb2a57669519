"""Register the pages of draft laws."""

from msgspec.structs import replace

from office.delegation.bills import views
from office.delegation.bills.register import BILLS
from office.kit.register import register_slice
from office.kit.rights.groups import DELEGATION_STAFF, OFFICE
from office.kit.slice import Area, Entry, Page
from office.kit.workspaces import (
    serves_delegation,
)

ONE = f"{BILLS.path}/{{id}}"
_REGISTER = register_slice(BILLS, Area.DOCUMENTS)

SLICE = replace(
    _REGISTER,
    pages=[
        *(page for page in _REGISTER.pages if page.path != ONE),
        Page(ONE, DELEGATION_STAFF, views.detail, views.detail),
        Page(f"{ONE}/remove", DELEGATION_STAFF, post=views.remove_comment),
        Page(f"{ONE}/report", DELEGATION_STAFF, views.report_file),
        Page(f"{ONE}/submit", OFFICE, post=views.submit_report),
    ],
    entries=[Entry(Area.DOCUMENTS, "bills.title", BILLS.path, shown=serves_delegation, order=6)],
    paper_page=views.paper_page,
    today=views.today,
    manual="delegation",
)
