"""Whose acts a council reviews, and what a task says of its finding."""

import pytest

from office.casework.tasks.rules import Status
from office.kit.council.profile import NO_PROFILE, CouncilLevel, Profile
from office.oversight.legal_review.rules import Scope, State, scope_of, state_of_request

PROVINCE = Profile(level=CouncilLevel.PROVINCE, name="Hội đồng nhân dân tỉnh Bắc Ninh")
COMMUNE = Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã Tân Phú")
NONE, OLD, ALL = Scope


@pytest.mark.parametrize(
    ("issuer", "scopes"),
    [
        ("Ủy ban nhân dân tỉnh Bắc Ninh", (ALL, NONE, ALL)),
        ("Chủ tịch UBND tỉnh Bắc Ninh", (ALL, NONE, ALL)),
        ("UBND tỉnh", (ALL, NONE, ALL)),
        ("Ủy ban nhân dân tỉnh Bắc Giang", (OLD, NONE, ALL)),
        ("Ủy ban nhân dân thành phố Từ Sơn", (NONE, NONE, NONE)),
        ("Ủy ban nhân dân huyện Yên Phong", (NONE, NONE, NONE)),
        ("Ủy ban nhân dân đặc khu Cồn Cỏ", (ALL, OLD, ALL)),
        ("HĐND phường Kinh Bắc", (ALL, NONE, ALL)),
        ("Hội đồng nhân dân tỉnh Bắc Giang", (NONE, NONE, NONE)),
        ("Uỷ ban nhân dân xã Tân Phú", (NONE, ALL, NONE)),
        ("Ủy ban nhân dân thị trấn Chờ", (NONE, OLD, NONE)),
        ("Chính phủ", (NONE, NONE, NONE)),
        ("", (NONE, NONE, NONE)),
    ],
)
def test_each_level_reviews_its_own_issuers(issuer, scopes):
    assert tuple(scope_of(issuer, one) for one in (PROVINCE, COMMUNE, NO_PROFILE)) == scopes


@pytest.mark.parametrize(
    ("status", "report", "state"),
    [
        (Status.NOT_DONE, "", State.WAITING),
        (Status.PARTLY_DONE, "accepted", State.WAITING),
        (Status.OVERDUE, "", State.OVERDUE),
        (Status.OVERDUE, "sent", State.ANSWERED),
        (Status.UNSATISFACTORY, "returned", State.UNRESOLVED),
        (Status.NOT_IMPLEMENTED, "accepted", State.UNRESOLVED),
        (Status.DONE, "accepted", State.RESOLVED),
        (Status.WITHDRAWN, "", State.CLOSED),
    ],
)
def test_a_finding_follows_the_issuers_task(status, report, state):
    assert state_of_request(status, report) is state
