"""Finds the catalogue key for the name of a journal event."""

import re

from hub.catalogue import catalogue


def key_of_event(name: str, *fallbacks: str, own: str = "") -> str:
    """Return the catalogue key of the text that names a journal event.

    Try the keys of the feature `own` (such as "minutes"), then the common ones, then `fallbacks`,
    and return the first that exists.
    """
    spelled = re.sub("(?<!^)(?=[A-Z])", "_", name).lower()
    keys = (f"{own}.event_{spelled}", f"record.event_{spelled}", *fallbacks)
    return next(key for key in keys if key in catalogue("vi"))
