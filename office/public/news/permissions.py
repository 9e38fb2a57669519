"""Who writes articles, and who approves them."""

from hub.auth import accounts
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.roles import RECORD_KEEPERS

EDITORS = RECORD_KEEPERS
APPROVERS = EDITORS | {Role.PRESIDING}


def other_editors(request: PageRequest) -> list[str]:
    """Return the user's colleagues who can approve on any day, not only during one session."""
    return [
        account.person
        for account in accounts.list_accounts(request.site.auth)
        if account.standing & EDITORS
        and not account.closed
        and account.person != request.session.person
    ]


def works_alone(request: PageRequest) -> bool:
    """Return whether the user is the office's only editor.

    They then approve their own articles, or nothing would ever be published.
    """
    return request.user.may(EDITORS) and not other_editors(request)
