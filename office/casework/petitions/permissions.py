"""Who may do what to a petition.

`KEEP` is the right to enter and edit petitions, and `READ_PAPERS` to open the letters and reports
on them. In a policy, the roles in `all` reach every petition, those in `unit` only their own
unit's, and `delegation` applies to the National Assembly delegation's petitions.
"""

from hub.auth.posts import PostRole
from office.kit.rights import OUTSIDE, Policy
from office.kit.rights.groups import COMMITTEES, DELEGATION_STAFF, GROUPS, LEADERS, OFFICE

READ = Policy(all=OFFICE | LEADERS | COMMITTEES | GROUPS, delegation=DELEGATION_STAFF)
KEEP = Policy(all=OFFICE, delegation=OFFICE)
READ_PAPERS = Policy(all=OFFICE | LEADERS, delegation=OFFICE | {PostRole.DELEGATION_HEAD})
EVALUATE = Policy(
    all=OFFICE, unit=COMMITTEES, unit_column="committee_unit", delegation=DELEGATION_STAFF
)
# A body has its petitions only once they are sent: see `store.sent_to`.
ANSWER = Policy(unit=COMMITTEES | OUTSIDE)
