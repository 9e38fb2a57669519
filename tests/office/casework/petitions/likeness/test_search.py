"""Like petitions are found in the database, while typing and by the sweep."""

import csv
import json
import re
from datetime import date

import pytest
from sqlalchemy import select

from office.casework.petitions import store
from office.casework.petitions.likeness.jobs import sweep
from office.casework.petitions.likeness.lineage import merge
from office.casework.petitions.likeness.search import NEAR, similar
from office.casework.petitions.likeness.tables import compared
from office.casework.petitions.tables import petitions
from office.council.places.tables import communes
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.petitions.likeness.helpers import BRIDGE, swept
from tests.office.casework.petitions.likeness.said import DAY, raised
from tests.office.sessions.session.reading.office_files import real

PENSION = "Đề nghị hạ tuổi hưởng trợ cấp hưu trí xuống 70 tuổi."


def found(office, text, commune=None, place="", **more):
    with office.connect() as connection:
        return {
            it.row.id: it.shared_words for it in similar(connection, text, commune, place, **more)
        }


def commune(tx, name, **more):
    row = {"kind": "commune", "name": name, "district": "", "group_name": "", "first_day": None}
    return tx.insert(communes, **row, **derived_values(communes, row), **more)


@pytest.mark.both_databases
def test_a_petition_is_found_under_its_old_commune_among_many(office_db):
    with change(office_db, THE_HUB, 0) as tx:
        now, far = commune(tx, "Ưu Lộc"), commune(tx, "Khe Sến")
        was = commune(tx, "Ưu Điềm", last_day=date(2025, 6, 30), successor=now)
    old = raised(office_db, BRIDGE, "xã Ưu Điềm", commune=was)
    raised(office_db, BRIDGE, "xã Khe Sến", commune=far)
    wide = raised(office_db, PENSION, "xã Khe Sến", commune=far)
    with change(office_db, THE_HUB, 0) as tx:
        for number in range(NEAR + 1):
            said = {"text": f"Thôn {number + 10} mất điện.", "commune": now, "place": "xã Ưu Lộc"}
            store.add(tx, **said, received=DAY, source="counter")
    assert found(office_db, "sua cau treo thon 5", now) == {old: ["Cầu treo thôn 5"]}
    assert list(found(office_db, BRIDGE, place="uu loc")) == [old]
    assert list(found(office_db, PENSION, now)) == [wide]
    assert len(found(office_db, BRIDGE)) == 2
    assert not found(office_db, BRIDGE, now, without=old)
    assert not found(office_db, "% _ \0", now)


@pytest.mark.both_databases
def test_the_sweep_follows_older_arrivals_and_corrections(office_db):
    later = raised(office_db, BRIDGE)
    assert swept(office_db) == swept(office_db) == set()
    earlier = raised(office_db, "Đề nghị sửa cầu treo thôn 5.", "Ưu Lộc", received=date(2022, 6, 1))
    assert swept(office_db) == {(later, earlier)}
    with change(office_db, THE_HUB, 0) as tx:
        store.amend(tx, earlier, text="Đề nghị sửa cầu treo thôn 6.")
    assert swept(office_db) == set()


@pytest.mark.both_databases
def test_a_merged_petition_leaves_its_pairs_to_its_head(office_db):
    old, head, like = (raised(office_db, text) for text in (BRIDGE, "Ván gãy.", BRIDGE))
    assert swept(office_db) == {(like, old)}
    with change(office_db, THE_HUB, 0) as tx:
        merge(tx, like, head)
    assert swept(office_db) == {(head, old)}


@pytest.mark.slow
@pytest.mark.both_databases
def test_the_flagged_pairs_of_the_shared_set_are_found(office_db):
    wanted = set(map(frozenset, json.loads(real("petitions.expected.json"))["near_duplicates"]))
    with change(office_db, THE_HUB, 0) as tx:
        for line in csv.DictReader(real("petitions.csv").decode("utf-8-sig").splitlines()):
            # The remark would give the answer away.
            said = {"text": re.sub(r" \(đã kiến nghị nhiều lần\)", "", line["noi_dung"])}
            said |= {"place": line["xa"], "received": date.fromisoformat(line["ngay_nhan"])}
            store.add(tx, **said, source="file", reference=line["ma"])
    with office_db.connect() as connection:
        rows = {row.id: row for row in connection.execute(select(petitions))}
        typed = {
            (row.id, it.row.id)
            for row in rows.values()
            for it in similar(connection, row.text, None, row.place, without=row.id)
        }
    for pairs in (typed, swept(office_db)):
        named = {frozenset(rows[one].reference for one in pair) for pair in pairs}
        assert len(named & wanted) >= 0.9 * len(wanted), wanted - named
        assert len(named & wanted) >= 0.8 * len(named), named - wanted


def test_a_text_that_is_erased_during_the_sweep_does_not_come_back(office_db, monkeypatch):
    erased, kept = raised(office_db, BRIDGE), raised(office_db, "Đề nghị sửa loa truyền thanh.")

    def erase_meanwhile(*_):
        with change(office_db, THE_HUB, 0) as tx:
            store.amend(tx, erased, text="Đã xóa.")
        return []

    monkeypatch.setattr("office.casework.petitions.likeness.jobs._pairs", erase_meanwhile)
    sweep(office_db)
    with office_db.connect() as connection:
        assert connection.scalars(select(compared.c.petition)).all() == [kept]
