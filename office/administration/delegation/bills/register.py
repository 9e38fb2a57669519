"""The register of draft laws, which the Office keeps and the delegation reads."""

from office.administration.delegation.bills.forms import BillForm
from office.administration.delegation.bills.tables import bills
from office.kit.register import Register
from office.kit.rights import Policy
from office.kit.rights.groups import DELEGATION_STAFF, OFFICE
from office.kit.slice import MY

BILLS = Register(
    name="bills",
    table=bills,
    form=BillForm,
    read=Policy(all=DELEGATION_STAFF),
    write=Policy(all=OFFICE),
    columns=("title", "addressee", "due"),
    filters=("due",),
)
OWN = f"{MY}/bills"
