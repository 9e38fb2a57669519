"""Who may do what to a petition."""

from hub.auth.posts import OUTSIDE, PostRole
from hub.meeting.people import Role
from office.kit.rights import Policy
from office.kit.rights.rules import Roles
from office.kit.roles import SET_UP

OFFICE: Roles = frozenset({*SET_UP, PostRole.OFFICE_HEAD, PostRole.OFFICE_MEMBER})
LEADERS: Roles = frozenset({Role.PRESIDING, Role.PRESIDIUM})
COMMITTEES: Roles = frozenset({PostRole.COMMITTEE_HEAD, PostRole.COMMITTEE_MEMBER})
GROUPS: Roles = frozenset({PostRole.GROUP_HEAD, PostRole.GROUP_MEMBER})

READ = Policy(all=OFFICE | LEADERS | COMMITTEES | GROUPS)
KEEP = Policy(all=OFFICE)
EVALUATE = Policy(all=OFFICE, unit=COMMITTEES, unit_column="committee_unit")
# A body has its petitions only once they are sent: see `records.sent_to`.
ANSWER = Policy(unit=COMMITTEES | OUTSIDE)
