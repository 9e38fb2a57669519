"""What `test_pages.py` shares with other tests."""

import pytest

from hub.auth import accounts
from office.kit.tabular.cells import format_value
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.tasks.workshop import DAY, Workshop

HEAD = "ban.mai"
PATH = "/office/supervision"
ONE = f"{PATH}/1"
PAPERS = "/office/papers/supervision/1"
PLAN, OUTLINE, NOTICE, CONCLUSION = (
    f"{PAPERS}:{kind}" for kind in ("plan", "outline", "notice", "conclusion")
)
CONCLUDED = "I. ĐÁNH GIÁ\nCòn thiếu thuốc.\nII. KIẾN NGHỊ\n1. Sở Y tế mua đủ thuốc trong 30 ngày."


@pytest.fixture
def shop(backoffice) -> Workshop:
    return Workshop(backoffice)


def send(visitor, path: str, **fields):
    visitor.open(path)
    return visitor.fill_in(path, **fields)


def said(visitor, path: str) -> str:
    visitor.open(path)
    return visitor.text()


def plan(shop: Workshop, **more):
    days = {"first_day": format_value(shop.today), "last_day": format_value(shop.today + 90 * DAY)}
    typed = {
        "title": "Thuốc <b>ở xã",
        "by": "council",
        "bodies": "1. so y te;\n- Hội Đông y\nSở Y tế",
    }
    return send(shop.house.clerk, f"{PATH}/new", **days | typed | more)


def form_delegation(shop: Workshop):
    new = accounts.NewAccount(person=HEAD, name="Hồ Thị Mai")
    accounts.enrol(shop.house.doors, [new], THE_HUB, shop.house.now)
    shop.found("Ban Dân tộc", HEAD, "committee")
    return send(shop.house.clerk, f"{ONE}/delegation", head=HEAD, guests="Lê An, bác sĩ")


def numbering(paper: str, step: str = "issued") -> str:
    """Return the page that takes a number which was given elsewhere, or takes it back."""
    return f"{ONE}/papers/{paper.rpartition(':')[2]}/{step}"


def record(shop: Workshop, paper: str):
    return send(shop.house.clerk, numbering(paper), notation="07/ĐGS", day=format_value(shop.today))
