"""What `test_pages.py` shares with other tests."""

from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.meetings.council import LEGAL, Council

NEW = "/office/meetings/new"
MEETING = "/office/meetings/2"
OWN = "/my/invitations/2"
USUAL = {"body": LEGAL, "day": "26/03/2041", "venue": "Phòng 1", "agenda": "1. Phí\n2. Đất đai"}
GUEST = "Lê An, Luật sư, an@example.test"


def send(visitor: Visitor, path: str, status: int = 303, **fields: str | list[str]) -> None:
    visitor.open(path)
    response = visitor.fill_in(path, **fields)
    assert response.status_code == status, visitor.refusal()
    if status == 303:
        visitor.follow(response)


def start(office: Secretariat) -> Visitor:
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    Council(office)
    office.hub.start()
    return office.visitor("A10")
