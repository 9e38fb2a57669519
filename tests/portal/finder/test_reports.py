"""The search finds a citizen's report only as far as its public page shows it."""

from datetime import timedelta

import pytest

from office.casework.feedback import answers, store
from office.casework.feedback.rules import State
from office.casework.feedback.tables import cases
from office.kit.derived_columns import derived_values
from office.kit.redaction import redact_rows
from portal.finder.index import MOST_OF_A_PART
from tests.portal.finder.helpers import hits


@pytest.mark.both_databases
@pytest.mark.slow
def test_a_report_is_found_while_it_is_public_and_only_by_passed_words(public, street) -> None:
    citizen, case = public.guest(), street.routed(said="Hố sâu zzriêng")
    page = [f"/feedback/{street.case(case).code}"]
    street.do(store.amend, case, public=False, text="Sụt lún trước số nhà 4718, gần chợ")
    assert hits(citizen, q="o ga") == hits(citizen, q="sut lun") == []
    street.do(store.amend, case, public=True)
    assert hits(citizen, q="o ga") == hits(citizen, q="sụt lún", kind="report") == page
    assert "4718" not in citizen.page
    assert hits(citizen, q="zzrieng") == hits(citizen, q="4718") == []
    street.answer(case)
    assert hits(citizen, q='"da va"') == []
    street.do(answers.publish, case)
    assert hits(citizen, q='"da va"') == page
    with street.change() as tx:
        redact_rows(tx, cases.c.id, [case], text="")
    assert (hits(citizen, q="sut lun"), hits(citizen, q="o ga")) == ([], page)
    street.do(store.amend, case, state=State.REJECTED)
    assert hits(citizen, q="o ga") == []


@pytest.mark.slow
@pytest.mark.both_databases
def test_of_very_many_reports_the_newest_are_shown_and_the_others_can_be_found(public, street):
    citizen, first = public.guest(), street.case(street.routed()).as_dict()
    del first["id"]
    first |= derived_values(cases, first)
    old = {"code": "1", "village": "Xóm Cũ", "received_on": street.today - timedelta(days=900)}
    with street.change() as tx:
        copies = [first | {"code": f"9{n:06}"} for n in range(MOST_OF_A_PART)]
        tx.insert_all(cases, [*copies, first | old])
    assert "/feedback/1" not in hits(citizen, q="o ga", page=99)
    assert "Chỉ hiện 1.000 phản ánh mới nhất" in citizen.page
    assert hits(citizen, q=f"o ga {old['received_on'].year}") == ["/feedback/1"]
    assert "Chỉ hiện" not in citizen.page
