"""One page and one list serve signers and the register, each with their own rights."""

from datetime import date

import pytest

from hub.auth.service import Door
from hub.meeting.people import Role
from office.papers.outgoing.tables import outgoing, starts
from tests.hub.auth.hall import HA
from tests.office.casework.letters import counter
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.outgoing.papers import CHAIR, on, submitted
from tests.office.papers.registers.desk import OUT, attach, do, enter, pdf_of, read

pytestmark = on_sqlite


def for_ink(backoffice, *sessions):
    with on(backoffice.office, date(2026, 11, 30)) as tx:
        return [
            submitted(tx, f"paper:{place}", signers=(CHAIR,), session=session)
            for place, session in enumerate(sessions)
        ]


@pytest.mark.parametrize(("typed", "number"), [("", 1), ("0", 1), (" 14/BC-HĐND ", 15)])
def test_the_starting_number_is_asked_once(backoffice, typed, number):
    clerk = backoffice.clerk
    first, second = enter(clerk, "một"), enter(clerk, "hai")
    assert "Số cuối đã cấp: Báo cáo (…/BC-HĐND)" in clerk.text()
    do(clerk, first, "number", **{"last-report": typed})
    assert "Số cuối đã cấp" not in read(clerk, f"{OUT}/{second}")
    do(clerk, second, "number", **{"last-report": "40"})  # from a tab that was opened earlier
    assert "hổng số" in clerk.refusal()
    assert backoffice.rows(outgoing, "number") == [(number,), (None,)]


def test_an_unreadable_starting_number_takes_no_number(backoffice):
    paper = enter(backoffice.clerk, "một")
    for typed in ("mười", "-1", "1,5", "100000", "12/11/2026"):
        assert do(backoffice.clerk, paper, "number", **{"last-report": typed}).status_code == 400
        assert f'value="{typed}"' in backoffice.clerk.page
        assert "bằng chữ số" in backoffice.clerk.refusal()
    assert backoffice.rows(outgoing, "number") == [(None,)]
    assert backoffice.rows(starts, "last") == []


def test_only_the_named_papers_of_the_same_meeting_are_numbered_together(backoffice):
    clerk = backoffice.clerk
    first, second, _, hidden, unrelated = for_ink(backoffice, 0, 0, 0, 5, None)
    assert "Cấp số cả 3 văn bản" in read(clerk, f"{OUT}/{first}")
    for other in (hidden, unrelated):
        assert do(clerk, first, "number", others=f"{second},{other}").status_code == 400
    do(clerk, second, "number", others=str(first))
    assert [row[0] for row in backoffice.rows(outgoing, "number")] == [1, 2, None, None, None]


@pytest.mark.slow
def test_none_is_issued_while_one_scan_is_missing(backoffice):
    clerk, (first, second) = backoffice.clerk, for_ink(backoffice, 0, 0)
    do(clerk, first, "number", others=str(second))
    attach(backoffice, f"{OUT}/{first}", pdf_of("Số: 01/NQ-HĐND"))
    do(clerk, first, "scan", others=str(second))
    assert "02/NQ-HĐND" in clerk.refusal()
    assert backoffice.rows(outgoing, "state") == [("numbered",)] * 2


@pytest.mark.parametrize(
    ("role", "reads", "numbers"), [(Role.ADMINISTRATOR, False, True), (Role.PRESIDIUM, True, False)]
)
def test_the_page_offers_only_what_the_role_may_do(backoffice, role, reads, numbers):
    (paper,) = for_ink(backoffice, None)
    backoffice.roles[HA] = frozenset({role})
    page = backoffice.signed_in(HA, Door.DESK).open(f"{OUT}/{paper}").text
    assert (f"/{paper}/pdf" in page, f"/{paper}/do/number" in page) == (reads, numbers)


def test_both_addresses_list_submitted_and_entered_papers(backoffice):
    for_ink(backoffice, None)
    enter(backoffice.clerk, "kết quả giám sát")
    for path in ("/office/signing", f"{OUT}/waiting"):
        listed = read(backoffice.clerk, path)
        assert f"Chờ {CHAIR.name} ký" in listed
        assert "kết quả giám sát" in listed


def test_a_letters_paper_is_refused_and_numbered_on_the_letters_page(backoffice):
    counter.receive(clerk := backoffice.clerk, "denunciation")
    counter.did(clerk, 1, "transfer", body="Thanh tra tỉnh", signer="Hồ Viết Lực")
    field, number = f"last-{backoffice.rows(outgoing, 'series')[0][0]}", f"{OUT}/1/do/number"
    assert clerk.fill_in(number, **{field: "mười"}).status_code == 400
    assert clerk.refusal()
    assert "Xuyến" not in clerk.page  # the protected writer
    assert 'value="mười"' in clerk.page
    assert f'action="{counter.PATH}/1/do"' in clerk.page
    clerk.follow(clerk.fill_in(number, **{field: "10"}))
    assert clerk.follow(clerk.answer) == f"{counter.PATH}/1?paper=1"
    assert "11/PC-HĐND" in clerk.text()
    unrelated = enter(clerk, "kết quả giám sát")
    assert "kết quả giám sát" not in read(clerk, f"{counter.PATH}/1?paper={unrelated}")
