"""What `test_corrections.py` shares with other tests."""

from office.papers.paperwork.drafts import paper_path
from tests.office.secretariat import read_pdf


def begin(house, subject):
    path = paper_path(subject)
    house.clerk.open(path)
    location = house.clerk.fill_in(f"{path}/correct").headers["location"]
    return location.removeprefix("/office/papers/").replace("/", ":")


def printed(house, subject):
    return " ".join(read_pdf(house.clerk.open(f"{paper_path(subject)}/file").content).split())
