"""From a journal to the picture, and what people tie, untie and give back there."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from office.casework.petitions import store
from office.casework.petitions.likeness import lineage
from office.casework.petitions.rules import State
from office.kit.changes import change
from office.oversight.ledger.lists import SIZE
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises, questions
from office.oversight.ledger.thread import threads
from office.sessions.documents.operations import mark_paper_item
from tests.hub.auth.hall import SON, THE_HUB
from tests.office.casework.petitions.likeness.said import DAY, raised, row
from tests.office.oversight.ledger import hall

LEDGER, LINKS = "/office/ledger", "/office/ledger/links"
DENIED = {"state": State.EVALUATED, "result": "resolved", "confirmation": "not_done"}


@pytest.fixture
def held(backoffice):
    return hall.hold(backoffice.doors.engine)


def followed(backoffice):
    follow(backoffice.office, backoffice.doors.settings)
    with backoffice.office.connect() as connection:
        return [
            sorted(connection.scalars(select(it))) for it in (questions.c.topic, promises.c.text)
        ]


def asked(backoffice, **named):
    with backoffice.office.connect() as connection:
        return threads(connection, **named)


def test_nothing_closed_or_secret_is_copied_and_forms_stay_with_the_office(backoffice, held):
    told = [["Kè sông Trầm", "Thiếu bác sĩ"], ["Hoàn thành kè sông Trầm trước mùa lũ"]]
    assert followed(backoffice) == followed(backoffice) == told
    clerk, member = backoffice.clerk, backoffice.committee(SON)[0]
    for visitor, knows_forms in ((clerk, True), (member, False)):
        visitor.open(LEDGER)
        assert "Chưa giao nhiệm vụ" in visitor.text()
        assert "Hoàn thành kè" in visitor.text()
        assert ("Thiếu bác sĩ" in visitor.text()) == knows_forms
    assert "09/12/2026" in member.text()
    with change(backoffice.office, THE_HUB, 0) as tx:
        mark_paper_item(tx, 1, held.meeting, "q")
    clerk.open(LEDGER)
    assert "sông Trầm" not in clerk.page
    assert followed(backoffice) == [["Thiếu bác sĩ"], []]


@pytest.mark.slow
def test_links_are_proposed_with_a_reason_and_made_by_a_person(backoffice, held):
    office, clerk = backoffice.office, backoffice.clerk
    dyke = raised(office, "Đề nghị làm tiếp kè sông Trầm.")
    resolution, _ = hall.issue(office, "a"), hall.issue(office, "b", closed=True)
    followed(backoffice)
    assert asked(backoffice, petition=dyke)[0].question is None
    clerk.open(LINKS)
    assert "Cặp 1 trong 2" in clerk.text()
    for _ in range(2):
        assert "cùng nói" in clerk.text()
        clerk.follow(clerk.fill_in(LINKS, act="tied"))
    (thread,) = asked(backoffice, resolution=resolution)
    assert ([it.id for it in thread.petitions], thread.articles[0].number) == ([dyke], "2")
    for named in ({"petition": dyke}, {"question": thread.key}, {"promise": thread.promises[0].id}):
        assert asked(backoffice, **named) == [thread]
    clerk.follow(clerk.fill_in(f"{LINKS}?undo"))
    assert "Cặp 1 trong 1" in clerk.text()
    clerk.fill_in(LINKS, act="tied")
    tie_and_untie_by_hand(backoffice, dyke, resolution)


def tie_and_untie_by_hand(backoffice, dyke, resolution):
    office, clerk = backoffice.office, backoffice.clerk
    other = raised(office, "Bờ hữu lở vào sát nhà dân.")
    page = f"{LEDGER}/thread?petition={dyke}"
    clerk.open(page)
    clerk.fill_in(f"{page}&petition-by-code", code="KN-77")
    assert "Không có kiến nghị" in clerk.refusal()
    clerk.follow(clerk.fill_in(f"{page}&petition-by-code", code=" kn 2"))
    for key, article in (("1:a", "9"), ("1:b", "2")):
        clerk.fill_in(f"{page}&to-article", resolution=key, article=article)
        assert "không có điều này" in clerk.refusal()
    clerk.follow(clerk.fill_in(f"{page}&untie-article"))
    assert asked(backoffice, resolution=resolution) == []

    head = raised(office, "Sạt lở bờ sông.")
    with change(office, THE_HUB, 0) as tx:
        lineage.merge(tx, other, head)
    assert [it.id for it in asked(backoffice, petition=other)[0].counted] == [dyke, head]
    clerk.fill_in(f"{page}&untie", code="3")
    assert asked(backoffice, petition=other)[0].question is None


@pytest.mark.slow
def test_what_the_voters_deny_comes_first_and_is_given_back(backoffice):
    office, clerk = backoffice.office, backoffice.clerk
    with change(office, THE_HUB, 0) as tx:
        for _ in range(SIZE):
            said = {"text": "Trạm bơm hỏng.", "received": DAY, "source": "counter"}
            store.add(tx, **said | DENIED | {"confirmation": "done"}, field="Thủy lợi")
    bridge = raised(
        office, "Cầu treo mục ván.", body="UBND xã", received=date(2026, 11, 9), **DENIED
    )
    a_member_reads_and_cannot_act(backoffice.committee(SON)[0], bridge)
    assert row(office, bridge).state == State.EVALUATED
    clerk.open(LEDGER)
    page = clerk.page
    clerk.follow(clerk.fill_in(LEDGER))
    assert (row(office, bridge).state, row(office, bridge).result) == (State.RETURNED, "")
    assert "Trả lại UBND" not in clerk.text()
    clerk.follow(clerk.fill_in(f"{LEDGER}?undo"))
    assert row(office, bridge).result == "resolved"
    assert 'confirmation.0=done&amp;counted.0=yes">20 việc' in clerk.page
    clerk.page = page
    assert clerk.fill_in(LEDGER, petition="1").status_code == 400


def a_member_reads_and_cannot_act(member, bridge):
    member.open(f"{LEDGER}?view=list&page=2")
    assert "21–21 trong 21" in member.text()
    member.open(f"{LEDGER}?field=Thủy lợi&order=newest")
    assert "20 việc xong thật" in member.text()
    assert "Cầu treo" not in member.text()
    member.open(LEDGER)
    assert "Cử tri nói chưa xong" in member.text()
    assert "Trả lại UBND" not in member.text()
    returned = {"act": "returned", "petition": str(bridge)}
    for forged, status in ((returned, 404), ({"act": "tied"}, 400)):
        token = re.search('name="token" value="(.*?)"', member.page)[1]
        sent = {"data": forged | {"token": token}, "headers": {"origin": member.origin}}
        answer = member.browser.post(LEDGER, **sent)
        assert (answer.status_code, "Cầu treo" in answer.text) == (status, True)


def test_a_petition_merged_into_one_that_became_a_letter_has_no_thread(backoffice):
    head, merged = (raised(backoffice.office, "Địa chính vòi tiền.") for _ in range(2))
    with change(backoffice.office, THE_HUB, 0) as tx:
        lineage.merge(tx, merged, head)
        store.amend(tx, head, state=State.MOVED)
    assert asked(backoffice, petition=merged) == []
    assert backoffice.clerk.open(f"{LEDGER}/thread?petition={merged}").status_code == 200
