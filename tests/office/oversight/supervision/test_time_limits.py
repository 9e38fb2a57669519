"""The limits of Resolution 114/2025 and Law 121/2025. Today is 30 November 2026."""

from datetime import date

import pytest

from office.council.deadlines.calculator import Deadlines
from office.oversight.supervision.tables import Supervision
from office.oversight.supervision.time_limits import notice_due
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.supervision.helpers import (
    CONCLUDED,
    CONCLUSION,
    NOTICE,
    ONE,
    form_delegation,
    plan,
    record,
    said,
    send,
)


@pytest.mark.parametrize(
    ("kind", "due"),
    [("council", "04/11"), ("standing", "20/10"), ("committee", "20/10"), ("group", "10/11")],
)
def test_the_notice_is_due_by_who_supervises(kind, due):
    row = {"kind": kind, "formed_on": date(2026, 10, 5), "first_day": date(2026, 11, 20)}
    supervision = Supervision.from_mapping(dict.fromkeys(Supervision.__struct_fields__) | row)
    assert f"{notice_due(Deadlines(None), supervision, predates_upgrade=False).day:%d/%m}" == due


@pytest.mark.slow
def test_a_team_needs_a_plan_and_gives_twenty_days(backoffice):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    assert plan(shop, formed_on="25/11/2026", answers_due="14/12/2026").status_code == 400
    assert "không được sớm hơn 15/12/2026" in clerk.text()
    assert plan(shop, formed_on="25/11/2026", answers_due="15/12/2026").status_code == 303
    form_delegation(shop)
    assert "phải có kế hoạch" in said(clerk, ONE)
    clerk.open(NOTICE)
    assert clerk.fill_in(f"{NOTICE}/submit").status_code == 400
    assert "không được sớm hơn 20/12/2026" in clerk.text()
    send(clerk, f"{ONE}/papers/plan/issued", notation="06/ĐGS", day="25/11/2026")
    assert "phải có kế hoạch" not in said(clerk, ONE)
    assert "không được sớm hơn" not in clerk.text()
    send(clerk, f"{CONCLUSION}/text", text=CONCLUDED)
    record(shop, CONCLUSION)
    assert "15/12/2026 Cơ quan trả lời kiến nghị giám sát" in said(clerk, ONE)
