"""What `test_views.py` shares with other tests."""

import json
from typing import Any

from tests.office.secretariat import Visitor

IMPORT = "/office/import"


def session_file(**changes: Any) -> bytes:
    """Return a small session as an office's file."""
    document = {
        "schema": "hdnd-session/1",
        "session": {"name": "Kỳ họp thứ 32", "council": "HĐND tỉnh", "number": 32},
        "sittings": [{"id": "S1", "date": "2026-12-08", "start": "08:00", "end": "11:30"}],
        "agenda": [
            {"order": 1, "title": "Khai mạc", "kind": "opening", "sitting": "S1", "minutes": 10},
            {"order": 2, "title": "Thông qua nghị quyết", "kind": "vote", "sitting": "S1"},
        ],
        "delegates": [
            {"id": "A1", "name": "Hồ Thị Ái", "role_vi": "Chủ tọa kỳ họp"},
            {"id": "A2", "name": "Lê Thị Bưởi"},
            {"id": "A3", "name": "Trần Văn Cường"},
        ],
    }
    return json.dumps({**document, **changes}).encode()


def handed_in(visitor: Visitor, content: bytes, name: str = "ky-hop.json") -> str:
    """Hand a file in and look at its preview; return the preview's path."""
    visitor.open(IMPORT)
    return visitor.follow(visitor.hand_in(IMPORT, name, content))
