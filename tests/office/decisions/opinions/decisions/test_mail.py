"""The mail to members: reminders, even if opinion forms are off, and news of a void vote."""

import pytest
from msgspec import to_builtins
from msgspec.structs import force_setattr, replace

from hub.auth.service import DAY
from office.administration.profile.operations import switch_modules
from office.decisions.opinions.decisions.tables import ballots, decisions
from office.decisions.opinions.tables import forms
from office.kit.changes import change
from office.sessions.members.rules import Delegate
from tests.hub.auth.hall import HA, SON
from tests.office.decisions.opinions.decisions.bodies import LAN, NAM, own, said, step
from tests.office.decisions.opinions.decisions.helpers import decision_of
from tests.office.sessions.members.council import BY, at, give_addresses


def test_only_the_silent_are_reminded_and_only_until_the_deadline(office_db, postbox, work):
    give_addresses(office_db, "0", "1")
    sent = replace(decision_of(2), sent_at=at("11-18T09:00"), deadline=at("11-27T17:00"))
    with change(office_db, BY, 1) as tx:
        switch_modules(tx, off=["opinions"])
        tx.insert(decisions, **to_builtins(sent))
        tx.insert(ballots, decision=7, person="0", choice="for", remark="", entered_by="", at=1)
    reminded = []
    for time in ("18T09", "23T09", "23T15", "24T09", "27T18"):  # the 24th is a holiday
        work(f"11-{time}:00")
        reminded += [(time, who, mail["Subject"]) for who, mail in postbox.take().items()]
    assert reminded == [("23T09", "1", "Nhắc biểu quyết bằng văn bản: ?")]


@pytest.fixture
def delivered(bodies, postbox):
    """Return a function that sends what waits, and returns each member's subject and text."""
    house = bodies.house
    give_addresses(house.office, HA, SON, LAN)
    for name, value in postbox.settings.items():
        force_setattr(house.site.auth.settings, name, value)

    def deliver():
        house.work()
        return {who: f"{it['Subject']}|{it.get_content()}" for who, it in postbox.take().items()}

    return deliver


@pytest.mark.slow
def test_members_learn_that_their_votes_are_void_and_are_asked_again(bodies, delivered):
    clerk, path = bodies.clerk, bodies.sent(question="Việc A")
    assert delivered()[HA].startswith("Biểu quyết bằng văn bản: Việc A|")
    chair = bodies.vote(path, HA, "for")
    step(clerk, path, "withdraw", reason="Nhầm tờ trình")
    mails = delivered()
    assert mails.keys() == {HA, SON, LAN}
    for person, mail in mails.items():
        assert mail.startswith("Đã thu hồi phiếu biểu quyết: Việc A|")
        assert "Lý do: Nhầm tờ trình" in mail
        assert ("không còn giá trị" in mail) == (person == HA)
    assert "Chưa báo được qua thư điện tử cho: Đỗ Văn Nam." in said(clerk, path)
    assert "không còn giá trị" in said(chair, own(path))
    assert "Đã ghi nhận phiếu" not in chair.text()

    again = clerk.follow(step(clerk, path, "repeat"))
    step(clerk, again, "send")
    assert delivered()[HA].startswith("Biểu quyết lại bằng văn bản: Việc A|")
    assert "cũng cần biểu quyết lại" in said(chair, own(again))
    for person in (HA, SON, LAN, NAM):
        bodies.vote(again, person, "for")
    step(clerk, again, "declare")
    step(clerk, again, "annul", reason="Sai tên")
    assert delivered()[SON].startswith("Đã hủy kết quả biểu quyết: Việc A|")
    bodies.sent(question="Việc A", body="committee:2")
    assert delivered()[SON].startswith("Biểu quyết bằng văn bản: Việc A|")


@pytest.mark.slow
def test_a_withdrawn_opinion_form_is_announced_too(bodies, delivered):
    house, roster = bodies.house, [Delegate(id=HA, name="Hà", listed="Hà")]
    asked = {"question": "Họp tuần nào?", "about": "", "options": [], "most": 1, "proposed": 0}
    times = {"sent_at": house.now, "deadline": house.now + DAY}
    with change(house.office, BY, house.now) as tx:
        path = f"/office/opinions/{tx.insert(forms, roster=to_builtins(roster), **asked, **times)}"
    bodies.clerk.open(path)
    bodies.clerk.send(path, act="withdraw")
    assert delivered()[HA].startswith("Đã thu hồi phiếu xin ý kiến: Họp tuần nào?|")
