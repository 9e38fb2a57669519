"""Who sees the centre's figures and lists."""

from office.kit.rights import Policy
from office.kit.rights.groups import LEADERS, OFFICE

READ = Policy(all=OFFICE | LEADERS)
