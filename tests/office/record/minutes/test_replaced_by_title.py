"""The clerk is led from Today to a result that an earlier release replaced because of a title."""

import re

import pytest

from db.engine import write
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.record.minutes.replaced_by_title import CHECK
from tests.hub.meeting.sentences import CLERK
from tests.office.record.resolutions import council

FEES, CONFIRMING = council.TITLES["fees"], "Nghị quyết xác nhận kết quả bầu Chủ tịch UBND"
TODO = "Check a result that was replaced"


@pytest.mark.slow
def test_today_leads_once_to_the_minutes_which_name_both_votes(office, monkeypatch):
    monkeypatch.setattr("hub.meeting.votes.vote_start.PrepareVote._subject", lambda *_: None)
    votes = *council.voted(FEES, "fees"), *council.voted(CONFIRMING, "fees")
    office.hub.prepare(council.planned(), *list(council.script())[:2], *votes)
    with office.tables() as tables:
        for _ in range(2):
            with write(tables) as connection:
                enqueue(connection, CHECK)
            assert Worker(tables, office.hub.doors.settings, [CHECK]).run_due() == 1
    office.hub.start()
    clerk = office.visitor(CLERK)
    clerk.open("/office")
    assert TODO in clerk.text()
    [link] = set(re.findall(r'href="(/office/notices/\d+)"', clerk.page))
    clerk.follow(clerk.open(link))
    assert f"took “{CONFIRMING}” for a repeat of “{FEES}”" in clerk.text()
    clerk.open("/office")
    assert TODO not in clerk.text()
