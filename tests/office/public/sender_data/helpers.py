"""What `test_requests.py` shares with other tests."""

from office.casework.feedback.identity import Contact
from tests.portal.contact.citizen import SENDER

ONE = "/office/erasure/1"
KEY, OTHER_KEY = "a" * 32, "b" * 32


def post(citizen, **fields: str):
    answer = citizen.guest.browser.post("/privacy", data={"code": citizen.code} | fields)
    citizen.guest.page = answer.text
    return answer


def ask(citizen, kind: str, note: str = "") -> str:
    assert post(citizen, confirmed="1", kind=kind, words=note).status_code == 200
    return citizen.guest.text()


def press(clerk, action: str, request: str = ONE):
    clerk.open(request)
    return clerk.fill_in(f"{request}/{action}")


def grant(clerk, request: str = ONE, **fields):
    assert press(clerk, "data", request).status_code == 200, clerk.text()
    return clerk.fill_in(f"{request}/grant", **fields)


def report(citizen, street) -> None:
    """Make a public report, and hold its link."""
    sent = {"contact": Contact(**SENDER), "photos": (street.photo(),)}
    street.routed(key=KEY, said="Hố trước nhà hoẵng", **sent)
    citizen.code = f"/feedback/{street.case(1).code}#k={KEY}"
