"""What people call the journal's events."""

import re

from hub.catalogue import catalogue


def key_of_event(name: str, *fallbacks: str, own: str = "") -> str:
    """Return the key of an event's name: a slice's `own` if it has one, else the common one."""
    spelled = re.sub("(?<!^)(?=[A-Z])", "_", name).lower()
    keys = (f"{own}.event_{spelled}", f"record.event_{spelled}", *fallbacks)
    return next(key for key in keys if key in catalogue("vi"))
