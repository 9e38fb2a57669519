"""Who may do what to a case."""

from hub.auth.posts import OUTSIDE, PostRole
from office.kit.rights import Policy
from office.kit.rights.groups import COMMITTEES, LEADERS, OFFICE

READ = Policy(all=OFFICE | LEADERS | COMMITTEES)
# The centre's staff. They alone see a reporter's own words and may look at who it is.
SCREEN = Policy(all=OFFICE)
ANSWER = Policy(unit=OUTSIDE)
# Who may record a report at a counter or on the telephone.
COUNTER_STAFF = OFFICE | {PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER}
