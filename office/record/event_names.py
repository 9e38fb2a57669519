"""Finds the catalogue key for the name of a journal event."""

import re

from hub.catalogue import catalogue


def key_of_event(name: str, *fallbacks: str, own: str = "") -> str:
    """Return the catalogue key of an event's name.

    The first that exists wins: that of the slice `own`, the common one, or one of `fallbacks`.
    """
    spelled = re.sub("(?<!^)(?=[A-Z])", "_", name).lower()
    keys = (f"{own}.event_{spelled}", f"record.event_{spelled}", *fallbacks)
    return next(key for key in keys if key in catalogue("vi"))
