"""The links with which a lead body opens one case without an account.

`store.amend` revokes a link when the case leaves that body.
"""

from sqlalchemy import exists

from office.casework.assignments.links import Links
from office.casework.feedback.rules import OPEN, UNCOUNTED
from office.casework.feedback.tables import cases, link_keys, links
from office.kit.link_keys import LinkKeys

# An undo changes the lead without `amend`.
_ITS_CASE = (
    exists()
    .where(cases.c.id == links.c.feedback, cases.c.body == links.c.body)
    .correlate_except(cases)
)
LINKS = Links(
    kind="feedback",
    subject=links.c.feedback,
    keys=LinkKeys(link_keys, "/case"),
    has_work=lambda _: _ITS_CASE.where(cases.c.state.in_(OPEN)),
    valid=_ITS_CASE.where(cases.c.state.not_in(UNCOUNTED)),
)
