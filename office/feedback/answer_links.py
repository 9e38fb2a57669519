"""The links with which a lead body opens one case without an account.

`store.amend` revokes a link when the case leaves that body.

A case is a citizen's report of a local problem, such as a pothole. The lead body is the agency that
must answer it, and a link is a secret URL.
"""

from sqlalchemy import exists

from office.assignments.links import Links
from office.feedback.rules import UNCOUNTED
from office.feedback.tables import cases, link_keys, links
from office.kit.link_keys import LinkKeys

LINKS = Links(
    kind="feedback",
    subject=links.c.feedback,
    keys=LinkKeys(link_keys, "/case"),
    # An undo changes the lead without `amend`.
    valid=exists().where(
        cases.c.id == links.c.feedback,
        cases.c.body == links.c.body,
        cases.c.state.not_in(UNCOUNTED),
    ),
)
