"""Who may read the library, and who may add to it and correct it."""

from hub.auth.posts import INSIDE
from office.decisions.record.life.queries import KEEP as KEEP
from office.kit.rights import Policy
from office.kit.rights.groups import LEADERS, OFFICE

READ = Policy(all=OFFICE | LEADERS | INSIDE)
