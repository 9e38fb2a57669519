"""The texts that release f0fb27ca stored are read again after the upgrade."""

import sqlite3
from contextlib import closing
from datetime import date

from sqlalchemy import func, select

from db.engine import OFFICE_FILE
from hub.auth.audit import ActingUser
from office.decisions.library import review
from office.decisions.library.acts import load_acts
from office.decisions.library.doubts import load_unclear
from office.decisions.library.indexing import CATCH_UP
from office.decisions.library.texts import load_text
from office.decisions.record.life.tables import entered, link_passages, links
from office.kit.changes import change
from office.kit.database.tables import changes
from office.kit.jobs import Job
from office.sessions.documents.compare.clauses import Place
from tests.releases.opening_helpers import WRITTEN, opened, unpack

NOW, TODAY = WRITTEN["f0fb27ca"], date(2027, 1, 3)
UNCLEAR = "Điều 1 hết hiệu lực khi Chính phủ có quy định mới."
# Added to the last article of checked acts of the demonstration.
ADDED = {
    "n7": "Điều 1 của Nghị quyết này có hiệu lực từ ngày 01/01/2030.",
    "n8": UNCLEAR,
    "n15": "Nghị quyết này chỉ được áp dụng đến hết ngày 31/12/2026.",
}


def store_old_texts(data):
    with closing(sqlite3.connect(data / OFFICE_FILE)) as database, database:
        last = "SELECT max(id) FROM library_passage WHERE act = ? AND article != ''"
        for key, sentence in ADDED.items():
            update = f"UPDATE library_passage SET text = text || ? WHERE id = ({last})"
            database.execute(update, (f"\n{sentence}", key))
        database.execute("UPDATE library_passage SET annex = 1 WHERE act = 'n9' AND section > 1")


def catch_up(app):
    values = {"id": 0, "args": {}, "owner": None, "done": 0, "now": NOW}
    CATCH_UP.run(Job(**values, office=app.site.office, settings=app.settings, progress=min))
    with app.site.office.connect() as connection:
        return connection.scalar(select(func.count()).select_from(changes))


def decisions(connection):
    relations = select(*links.c["id", "state", "target"]).where(links.c.notation != "")
    acts = select(*entered.c["id", "title", "day", "checked"])
    return set(connection.execute(relations)), set(connection.execute(acts))


def test_stored_acts_get_their_dates_and_doubts_and_keep_a_clerks_decisions(tmp_path, bundled):
    data = unpack("f0fb27ca", "demo", tmp_path)
    store_old_texts(data)
    with opened(data, NOW) as app:
        office = app.site.office
        with change(office, ActingUser("C1", ""), NOW) as tx:
            review.correct_act(tx, 12, effective=date(2026, 10, 5))
            before = decisions(tx.connection)

        logged = catch_up(app)
        assert catch_up(app) == logged

        with office.connect() as connection:
            acts = load_acts(connection, [*ADDED, "n12"], TODAY)
            doubts = select(*entered.c["id", "doubts"]).where(entered.c.doubts != "")
            assert dict(connection.execute(doubts).all()) == {
                8: "after_check force_unclear",
                14: "no_issuer no_day",
                15: "after_check other_dates",
            }
            assert load_unclear(connection, "n8") == [UNCLEAR]
            assert not any(section.annex for section in load_text(connection, "n9"))
            assert decisions(connection) == before
    assert acts["n7"].force(Place("1"), 0).status == "not_yet"
    assert acts["n7"].force(Place("2"), 0).status == "in_force"
    assert acts["n8"].status == acts["n15"].status == "uncertain"
    assert acts["n12"].effective == date(2026, 10, 5)


def test_a_doubt_goes_to_its_act_although_that_has_a_relation_without_origins(tmp_path, bundled):
    data = unpack("f0fb27ca", "demo", tmp_path)
    store_old_texts(data)
    with opened(data, NOW) as app:
        with change(app.site.office, ActingUser("C1", ""), NOW) as tx:
            cited = {"notation": "01/2001/NQ-HĐND", "year": 2001, "part": ""}
            tx.insert(links, resolution="n15", kind="annuls", **cited)

        catch_up(app)

        with app.site.office.connect() as connection:
            assert "other_dates" in connection.scalar(select(entered.c.doubts).filter_by(id=15))


def test_a_missed_relation_is_proposed_unless_a_clerk_has_overruled_it(tmp_path, bundled):
    data = unpack("f0fb27ca", "demo", tmp_path)
    numbers = [f"0{serial}/2001/NQ-HĐND" for serial in (1, 2, 3)]
    with closing(sqlite3.connect(data / OFFICE_FILE)) as database, database:
        last = "SELECT max(id) FROM library_passage WHERE act = 'n7' AND article != ''"
        text = "".join(f"\nBãi bỏ Điều 2 - 4 Nghị quyết số {number}." for number in numbers)
        database.execute(f"UPDATE library_passage SET text = text || ? WHERE id = ({last})", [text])
    with opened(data, NOW) as app:
        read = {"resolution": "n7", "kind": "annuls", "year": 2001, "part": "Điều 2"}
        with change(app.site.office, ActingUser("C1", ""), NOW) as tx:
            rejected, corrected = (tx.insert(links, **read, notation=it) for it in numbers[:2])
            passages = [{"id": id, "text": "Bãi bỏ"} for id in (rejected, corrected)]
            tx.connection.execute(link_passages.insert(), passages)
        with change(app.site.office, ActingUser("C1", ""), NOW) as tx:
            review.reject_relations(tx, [rejected])
            tx.update(links, corrected, notation="20/2001/NQ-HĐND")

        catch_up(app)

        with app.site.office.connect() as connection:
            query = select(*links.c["notation", "state", "places"]).filter_by(year=2001)
            assert sorted(connection.execute(query)) == [
                (numbers[0], "rejected", ""),
                (numbers[2], "proposed", "2// 3// 4//"),
                ("20/2001/NQ-HĐND", "confirmed", ""),
            ]


def test_limits_that_were_dropped_are_read_or_asked_about(tmp_path, bundled):
    data = unpack("6befadfa", "demo", tmp_path)
    orders = [
        ("suspends", "Tạm dừng Nghị quyết số 01/2001/NQ-HĐND trong 06 tháng từ ngày 01/3/2026."),
        ("annuls", "Bãi bỏ Nghị quyết số 02/2001/NQ-HĐND tại xã Vinh Phong từ ngày 01/3/2026."),
        ("annuls", "Bãi bỏ Nghị quyết số 03/2001/NQ-HĐND tại xã Vinh Phong từ ngày 01/3/2026."),
    ]
    with closing(sqlite3.connect(data / OFFICE_FILE)) as database, database:
        last = "SELECT max(id) FROM library_passage WHERE act = 'n7' AND article != ''"
        text = "".join(f"\n{order}" for _, order in orders)
        database.execute(f"UPDATE library_passage SET text = text || ? WHERE id = ({last})", [text])
    with opened(data, WRITTEN["6befadfa"]) as app:
        with change(app.site.office, ActingUser("C1", ""), NOW) as tx:
            for serial, (kind, order) in enumerate(orders, 1):
                read = {"kind": kind, "notation": f"0{serial}/2001/NQ-HĐND", "year": 2001}
                day = date(2026, 3, 1) if kind == "suspends" else None
                id = tx.insert(links, resolution="n7", day=day, **read)
                tx.connection.execute(link_passages.insert(), {"id": id, "text": order})
        with change(app.site.office, ActingUser("C1", ""), NOW) as tx:
            tx.update(links, id, part="xã Vinh Phong")

        logged = catch_up(app)
        assert catch_up(app) == logged

        with app.site.office.connect() as connection:
            query = select(*links.c["state", "until"]).filter_by(year=2001).order_by(links.c.id)
            assert connection.execute(query).all() == [
                ("confirmed", date(2026, 8, 31)),
                ("proposed", None),
                ("confirmed", None),
            ]
