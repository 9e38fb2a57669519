"""A letter tells the sessions of two terms apart."""

from datetime import date, timedelta

from office.casework.petitions.sending.batches import PATH
from office.council.roster.operations import begin_term


def test_a_letter_with_an_earlier_terms_petitions_names_both_terms(desk):
    with desk.change() as tx:
        begin_term(tx, "I", "", date(2021, 7, 1))
        begin_term(tx, "II", "", desk.today - timedelta(days=3))
    old = desk.add("Sửa trạm y tế", round="Trước Kỳ họp thứ 5")
    new = desk.add("Cấp thẻ bảo hiểm", round="Trước Kỳ họp thứ hai")
    desk.amend(new, received=desk.today)
    desk.clerk.open(path := f"{PATH}/new/transfer/{old}")
    assert "trước Kỳ họp thứ 5 khóa I, trước Kỳ họp thứ hai khóa II" in desk.clerk.page, path
