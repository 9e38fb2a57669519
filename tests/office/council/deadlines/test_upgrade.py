"""An upgrade corrects the defaults, but moves no running deadline and no choice of the council."""

import io
from datetime import date

import pytest
from msgspec.structs import asdict

from db.engine import write
from office.council.deadlines.calculator import Deadlines
from office.council.deadlines.tables import rules, upgrades
from office.decisions.record.life.publication import publication_due
from office.decisions.record.life.queries import Life
from office.decisions.record.life.tables import stages
from office.decisions.record.resolutions.effect import IssuedResolution
from office.kit.changes import change
from office.kit.database.verify import reflect, verify_tables
from office.kit.files.content import save_file
from office.oversight.supervision.store import load_statuses
from office.planning.convening.queries import NoticeSettings, load_notice_settings
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.tasks.workshop import Workshop
from tests.office.council.deadlines.helpers import migrate_again
from tests.office.oversight.supervision.helpers import plan


def upgrade_on(office, day):
    with write(office) as connection:
        upgrades.drop(connection)
        migrate_again(connection, "deadlines/0002_note_the_upgrade")
        assert connection.execute(upgrades.update().values(day=day)).rowcount == 1


@pytest.mark.both_databases
def test_a_supervision_keeps_its_notice_date(backoffice):
    shop, days = Workshop(backoffice), {"formed_on": "23/11/2026", "first_day": "14/1/2027"}
    plan(shop, **days)
    upgrade_on(backoffice.office, shop.today)
    plan(shop, **days, title="Một cuộc giám sát khác")
    with backoffice.office.connect() as connection:
        dues = [status.notice_by for status in load_statuses(connection, shop.today)]
    assert dues == [date(2027, 1, 7), date(2026, 12, 23)]


def test_own_rules_and_computed_deadlines_stay(office_db):
    own = {"days": 12, "working": False, "basis": "QĐ 7", "first_day": date(2026, 1, 1)}
    with change(office_db, THE_HUB, 0) as tx:
        tx.insert(rules, code="complaint_handling", **own)
        tx.insert(stages, resolution="e1", stage="passed", day=date(2027, 7, 20), paper="")
    upgrade_on(office_db, date(2027, 7, 22))
    with office_db.connect() as connection:
        deadlines = Deadlines(connection)
        for issued_on, due in ((21, 28), (26, 30)):  # 5 working days from issue; 10 from adoption
            day = date(2027, 7, issued_on)
            issued = IssuedResolution(1, "", day, "", False, day, None, "issued")
            life = Life("e1", 1, "", "", issued)
            assert publication_due(connection, deadlines, life).day == date(2027, 7, due)
    assert deadlines.due("complaint_handling", date(2027, 8, 4)).day == date(2027, 8, 16)
    assert deadlines.due("case_question", date(2027, 7, 21)).day == date(2027, 7, 28)
    assert deadlines.due("case_question", date(2027, 7, 22)).day == date(2027, 7, 30)
    held = date(2027, 7, 14)
    assert deadlines.as_on(held).before("verification_report", held).day == date(2027, 7, 9)


@pytest.mark.slow
@pytest.mark.both_databases
@pytest.mark.parametrize(("only_template", "days"), [(True, 15), (False, 5)])
def test_document_days_are_corrected_unless_they_were_saved(backoffice, only_template, days):
    office, settings = backoffice.office, backoffice.doors.settings
    template = save_file(office, settings, io.BytesIO(b"x"), 0) if only_template else None
    with change(office, THE_HUB, 0) as tx:
        tx.connection.exec_driver_sql("ALTER TABLE convening_setting DROP COLUMN days_unchosen")
        stored = asdict(NoticeSettings(document_days=5, template=template))
        tx.insert(reflect(tx.connection, "convening_setting"), **stored)
    with write(office) as connection:
        migrate_again(connection, "convening/0002_correct_the_document_days")
        assert load_notice_settings(connection).document_days == days
    verify_tables(office, settings.data_dir)
    backoffice.clerk.open("/office/convening")
    backoffice.clerk.fill_in("/office/convening", document_days="6")
    with office.connect() as connection:
        assert load_notice_settings(connection).document_days == 6
