"""Who sees the centre's figures and lists."""

from office.kit.rights import Policy
from office.petitions.rights import LEADERS, OFFICE

READ = Policy(all=OFFICE | LEADERS)
