"""A number is used once, however it is spelt and wherever it is typed."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from hub.errors import UserError
from office.casework.tasks.escalation import operations as escalation
from office.casework.tasks.escalation.rules import Rung
from office.decisions.record.life.operations import keep
from office.decisions.record.resolutions.effect import Effects
from office.papers.outgoing import operations
from office.papers.outgoing.numbers import continue_series_from
from office.papers.outgoing.series import check_typed_number, next_number
from office.papers.outgoing.tables import codes, outgoing
from office.papers.registers.notation import number_key
from office.planning.convening.registration import record_sending
from tests.office.casework.tasks.workshop import Workshop
from tests.office.papers.outgoing.helpers import notice
from tests.office.papers.outgoing.papers import DAY, issued, on

SPELLINGS = (
    ("04/TB-HĐND", "4/TB-HDND", "Số: 004 / tb – hðnd.", "4TB/HĐND", "04/2026/TB-HĐND"),
    ("04a/TB-HĐND", "4A/TB-HĐND"),
    ("40/TB-HĐND", "40/TB-HĐND tỉnh", "40/TB-HĐND TP. Huế", "40/TB-HĐND ngày 3/2/2026"),
    ("41/TB-HĐND", "41/TB-HĐND (khóa XIX)", "41/TB-HĐND của Thường trực", "41/tb-hdnd xa Uu Loc"),
    ("04/TB-VP",),
    ("04/HĐND-VP", "4/HĐND-ĐT", "04/HĐND", "Công văn số 4/CV-HĐND"),
    ("04/VP", "04/VP-HC"),
    ("04/NQ-HĐND",),
    ("04/2026/NQ-HĐND",),
    ("04/ĐA-HĐND", "4/đa-hdnd"),
    ("04/DA-HĐND",),
    ("04/HĐ-HĐND",),
    ("04/HD-HĐND",),
    ("không số",),
)


def written(tx, series, notation):
    paper = operations.enter(tx, {"series": series, "title": "a"}, "C1")
    operations.issue_as_written(tx, paper, notation, DAY)
    return paper


def test_spellings_of_a_number_share_a_key_that_no_other_has():
    keys = [{number_key(it, ("HĐND", "VP")) for it in group} for group in SPELLINGS]
    assert [group for group in keys if len(group) > 1] == []
    assert len(set().union(*keys)) == len(SPELLINGS)


def test_letters_share_a_counter_whoever_drafts_them(office_db):
    with on(office_db) as tx:
        continue_series_from(tx, "letter", DAY.year, 487)
        written(tx, "letter", "488/HĐND-ĐT")
        assert next_number(tx.connection, "letter", DAY, "VP").notation == "489/HĐND-VP"
        for notation in ("488/hdnd-vp", "488"):
            with pytest.raises(UserError, match="number_used"):
                written(tx, "letter", notation)


@pytest.mark.slow
def test_only_the_same_paper_may_cite_a_registered_number(office_db):
    with on(office_db) as tx:
        issued(tx, "another", "notice")
        written(tx, "notice", "02/TB-HĐND")
        check_typed_number(tx.connection, "notice", "2/TB-HDND", DAY)
        check_typed_number(tx.connection, "notice", "01/TB-HĐND", DAY.replace(year=2025))
        for typed in (
            ("notice", "01/TB-HĐND", DAY),
            ("plan", "02/TB-HĐND", DAY),
            ("notice", "02/TB-HĐND", DAY - timedelta(1)),
        ):
            with pytest.raises(UserError, match="number_used"):
                check_typed_number(tx.connection, *typed)


@pytest.mark.slow
def test_settings_free_no_number(office_db):
    with on(office_db) as tx:
        operations.annul(tx, issued(tx, "a", "notice"), "Sai")
        continue_series_from(tx, "notice", DAY.year, 0)
        tx.insert(codes, id="council", code="HĐT")
        tx.insert(codes, id="office", code="HĐND")
        assert next_number(tx.connection, "notice", DAY).notation == "02/TB-HĐT"
        assert next_number(tx.connection, "office/notice", DAY).notation == "02/TB-HĐND"
        with pytest.raises(UserError, match="number_annulled"):
            check_typed_number(tx.connection, "notice", "01/TB-HĐT", DAY)


@pytest.mark.slow
def test_a_convening_notice_keeps_its_number_in_another_spelling(office_db):
    with on(office_db) as tx:
        for notation in ("01/GTT-HĐND", "1/gtt-hdnd"):
            record_sending(tx, 1, notice(notation), DAY)
        operations.annul(tx, tx.connection.scalars(select(outgoing.c.id)).one(), "Sai")
        with pytest.raises(UserError, match="number_used"):
            record_sending(tx, 1, notice("1/GTT-HDND"), DAY)


@pytest.mark.slow
def test_an_entered_resolution_takes_a_free_number(office_db):
    with on(office_db) as tx:
        operations.annul(tx, issued(tx, "a"), "Sai")
        with pytest.raises(UserError, match="number_annulled"):
            keep(tx, Effects(tx.connection), None, title="Phí", notation="01/NQ-HĐND", day=DAY)
        keep(tx, Effects(tx.connection), None, title="Phí", notation="02/NQ-HĐND", day=DAY)
        assert next_number(tx.connection, "resolution", DAY).number == 3
        with pytest.raises(UserError, match="number_typed"):
            written(tx, "resolution", "2/NQ-HĐND")


@pytest.mark.slow
def test_one_letter_urges_two_tasks_but_is_not_two_letters(backoffice):
    shop = Workshop(backoffice)
    tasks = [shop.give(days=-1) for _ in range(2)]
    with shop.change() as tx:
        for task in tasks:
            ladder = escalation.load_escalation_in(tx, task)
            escalation.enter(tx, ladder, Rung.URGE, shop.today, "1/HĐND-VP")
        with pytest.raises(UserError, match="number_typed"):
            escalation.enter(tx, ladder, Rung.URGE_AGAIN, shop.today, "01/HDND")
        assert next_number(tx.connection, "letter", shop.today).number == 2
