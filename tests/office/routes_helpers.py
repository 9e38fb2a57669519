"""What `test_routes.py` shares with other tests."""

import re

FILLED = {"session": "1", "person": "A5", "vote": "9", "sheet": "roll", "upload": "none"}
ROLES = {
    "admin": ["administrator"],
    "C1": ["clerk"],
    "S1": ["secretary"],
    "A1": ["delegate", "presidium", "presiding"],
    "A2": ["delegate", "presidium"],
    "T1": ["technician"],
    "A5": ["delegate"],
    "I1": ["invitee"],
    "B1": ["behalf"],
    "O1": ["observer"],
    "R1": ["room_operator"],
}


def filled(path: str) -> str:
    return re.sub(r"\{([^}]+)\}", lambda found: FILLED.get(found[1], "1"), path)
