"""The parts of the portal. Each is a package with `ROUTES` in its `part.py`."""

PARTS = [
    "portal.council",
    "portal.home",
    "portal.following",
    "portal.mapping",
    "portal.phone",
    "portal.open311",
    "portal.data_api",
]
