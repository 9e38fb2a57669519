"""What a citizen and a clerk do with the inbox, for tests."""

import re

from office.public.citizen_inbox.tables import items
from tests.office.forms import filled
from tests.office.papers.registers.desk import fill

INBOX = "/office/inbox"
SENDER = {"name": "Kiều Thị Xuyến", "phone": "0987650321"}
WRITER = SENDER | {"address": "Số 77 ngõ Quạt, xã Ưu Lộc"}
PDF = b"%PDF-1.4\nquyet dinh so 12\n%%EOF"


def switch(house, state="on") -> None:
    house.clerk.follow(fill(house.clerk, INBOX, switch=state))


class Citizen:
    def __init__(self, public) -> None:
        self.guest, self.house = public.guest(), public.street.house

    def post(self, form: str, files=(), **typed):
        path = f"/contact/{form}"
        self.guest.open(path)
        key = re.search(r'name="key" value="(\w+)"', self.guest.page)[1]
        uploads = [("files", file) for file in files]
        answer = self.guest.browser.post(path, data={"key": key} | typed, files=uploads)
        self.guest.page = answer.text
        return answer

    def send(self, form: str, files=(), **typed) -> str:
        """Send a form, keep its code, and return the path of its page in the inbox."""
        answer = self.post(form, files, **typed)
        assert answer.status_code == 200, self.guest.text()
        self.code = re.search(r"YK[ \d]{16,}", self.guest.text())[0].strip()
        return f"{INBOX}/{self.house.rows(items, 'id')[-1][0]}"

    def status(self) -> str:
        answer = self.guest.browser.post("/look-up", data={"code": self.code})
        assert answer.status_code == 200
        self.guest.page = answer.text
        return self.guest.text()


def take(clerk, item: str, way: str, **typed):
    return fill(clerk, f"{item}?way={way}", **typed)


def took(clerk, item: str, way: str, **typed) -> None:
    clerk.follow(take(clerk, item, way, **typed))


def proposed(clerk, item: str, way: str) -> dict[str, str]:
    clerk.open(f"{item}?way={way}")
    return filled(clerk.page, f"{item}?way={way}")
