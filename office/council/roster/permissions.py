"""Who reads the roster, and who changes it. The latter may also issue delegates' cards."""

from office.kit.roles import CARD_ISSUERS, ORGANIZERS

READERS = ORGANIZERS
KEEPERS = CARD_ISSUERS
