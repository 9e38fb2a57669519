"""What `test_pages.py` shares with other tests."""

from tests.office.oversight.supervision.helpers import PATH

YEAR = f"{PATH}/programmes/2027"
COUNCIL, STANDING, OWN = f"{YEAR}/council", f"{YEAR}/standing", "/my/supervision"
WATER = "Cấp nước sạch nông thôn"
TYPED = {
    "title": WATER,
    "first_day": "1/3/2027",
    "last_day": "30/6/2027",
    "reason": "Cử tri nêu | nhiều lần.",
    "bodies": "- so xay dung",
}


def propose(visitor, path, **more):
    visitor.open(f"{path}/new")
    proposer = {"proposer": "Ủy ban MTTQ"} if 'name="proposer"' in visitor.page else {}
    return visitor.fill_in(f"{path}/new", **TYPED | proposer | more)


def decide(visitor, path, id, state="accepted", **more):
    visitor.open(path)
    return visitor.fill_in(f"{path}/proposals/{id}/decide", state=state, **more)
