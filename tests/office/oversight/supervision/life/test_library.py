"""Imported acts: their status on a day, and what a clerk decides on their pages."""

from datetime import date
from io import BytesIO

import pytest
from msgspec.structs import replace

from office.decisions.library.acts import resolve
from office.decisions.library.own_dates import store_part_dates
from office.decisions.library.reading.citations import Citation
from office.decisions.library.reading.part_dates import PartDate
from office.decisions.library.reading.places import places_in
from office.decisions.library.reading.relations import ProposedRelation
from office.decisions.library.tables import passages
from office.decisions.record.life.issuers import former_territory, is_district
from office.decisions.record.life.rules import LIBRARY, LIFE
from office.decisions.record.life.tables import entered, link_passages, links
from office.decisions.record.resolutions.tables import relations
from office.kit.council import store as profile
from office.kit.files.content import save_file
from office.kit.files.tables import files
from office.kit.registry import implementations_of
from office.oversight.supervision.life.slice import SLICE
from office.oversight.supervision.store import resolutions_by_key
from office.papers.outgoing.hooks import TYPED_NUMBERS
from office.sessions.documents.compare.clauses import Place
from tests.office.oversight.supervision.life.library_helpers import (
    MERGED,
    NEW,
    OLD,
    OURS,
    add,
    confirm,
    library,
    load,
    press,
)
from tests.office.oversight.supervision.life.views_helpers import recorded, send

__all__ = ["library"]


def cite(kind, issuer="", part="", **days):
    citation = Citation(0, 0, "resolution", OLD, 2020, issuer=issuer)
    return ProposedRelation(kind, citation, "Lời bãi bỏ", part, places_in(part), **days)


@pytest.mark.both_databases
def test_nothing_counts_until_a_person_confirms_it(library):
    add(library, NEW, cite("replaces"))
    old = add(library, OLD, checked=False)
    assert load(library, old).status == "unchecked"
    assert [hint.kind for hint in load(library, old).hints] == ["replaces"]
    for button, status in (
        ("check", "uncertain"),
        ("confirm1", "replaced"),
        ("unconfirm1", "uncertain"),
        ("confirm1", "replaced"),
        ("reject1", "in_force"),
        ("uncheck", "unchecked"),
    ):
        press(library, old, button)
        assert load(library, old).status == status
        assert f'{LIBRARY}/{old}"' in library.house.clerk.open(f"{LIBRARY}?state={status}").text


def test_a_suspension_ends_and_reaches_an_act_imported_later(library):
    add(library, NEW, cite("suspends", until=date(2022, 12, 31)))
    confirm(library)
    old = add(library, OLD)
    days = "2022-06-30", "2022-07-01", "2022-12-31", "2023-01-01"
    statuses = [load(library, old, day).status for day in days]
    assert statuses == ["in_force", "suspended", "suspended", "in_force"]
    for day, listed in (("31/12/2022", False), ("1/1/2023", True)):
        page = library.house.clerk.open(f"{LIBRARY}?state=applying&day={day}").text
        assert (OLD in page) is listed


def test_a_repealed_clause_leaves_the_rest_in_force(library):
    old, new = add(library, OLD), add(library, NEW)
    clerk = library.house.clerk
    assert send(clerk, f"{LIFE}/{new}/relate", kind="annuls", notation=OLD, part="khoản 2 Điều 1")
    act = load(library, old)
    assert act.status == act.force(Place("1")).status == "partly_expired"
    assert act.force(Place("1", "2", "a")).status == "annulled"
    assert act.force(Place("1", "1")).status == act.force(Place("2")).status == "in_force"
    assert act.force(Place("1", "2"), 1).status == "in_force"
    page = clerk.open(act.path).text
    assert page.count("piece ended") == 2
    assert 'id="s2"' in page
    assert "Xe đạp &lt;b&gt;" in page
    assert "piece ended" not in clerk.open(f"{act.path}?day=1/1/2021").text


def test_a_programme_and_a_districts_act_end_by_themselves(library):
    programme = add(library, OLD, period_end=date(2025, 12, 31))
    district = add(library, OLD, issuer="Hội đồng nhân dân huyện Tân Yên")
    assert load(library, programme, "2025-12-31").status == "in_force"
    assert load(library, programme, "2026-01-01").status == "period_ended"
    assert load(library, district, "2027-02-28").status == "in_force"
    assert load(library, district, "2027-03-01").status == "expired"


@pytest.mark.parametrize(
    ("issuer", "year", "district", "territory"),
    [
        (MERGED, 2020, False, "tỉnh Bắc Giang"),
        (OURS, 2026, False, ""),
        ("HĐND tỉnh Nghệ An", 2020, False, ""),
        ("UBND TP. Hồ Chí Minh", 2020, False, "TP. Hồ Chí Minh"),
        ("HĐND thành phố Huế", 2020, True, "thành phố Huế"),
        ("HĐND thành phố Huế", 2025, False, ""),
        ("Quốc hội", 2020, False, ""),
    ],
)
def test_an_act_applies_where_its_issuer_did(issuer, year, district, territory):
    assert is_district(issuer, date(year, 3, 1)) is district
    assert former_territory(issuer, date(year, 3, 1)) == territory


@pytest.mark.parametrize(("issuer", "cited"), [(MERGED, ""), (OURS, "HĐND tỉnh Bắc Giang")])
def test_a_relation_hits_the_right_one_of_equal_numbers(library, issuer, cited):
    ours = add(library, OLD)
    add(library, NEW, cite("annuls", cited), issuer=issuer)
    confirm(library)
    theirs = add(library, OLD, issuer=MERGED)
    assert [load(library, key).status for key in (ours, theirs)] == ["in_force", "annulled"]


@pytest.mark.both_databases
def test_an_ambiguous_relation_asks_and_can_be_retargeted(library):
    keys = add(library, OLD), add(library, OLD, issuer=MERGED)
    new = add(library, NEW, cite("annuls"), issuer="")
    assert confirm(library) == 0
    press(library, keys[0], "confirm1-n1")
    assert [load(library, key).status for key in keys] == ["annulled", "in_force"]
    assert send(library.house.clerk, f"{LIFE}/{new}/relations/1", issuer=MERGED)
    assert [load(library, key).status for key in keys] == ["in_force", "annulled"]


def test_a_sessions_resolution_can_repeal_a_predecessors(library):
    theirs = add(library, OLD, issuer=MERGED)
    recorded(library)
    with library.change() as tx:
        tx.insert(relations, resolution=1, kind="annuls", notation=OLD, year=2020)
    assert load(library, theirs, "2026-01-01").status == "in_force"
    press(library, "1", f"choose1-{theirs}")
    assert load(library, theirs, "2026-01-01").status == "annulled"


def test_a_law_is_found_by_its_name(library):
    law = add(library, "45/2013/QH13", issuer="Quốc hội", kind="law", title="Luật Đất đai")
    citation = Citation(0, 0, "law", name="Luật đất đai", year=2013)
    add(library, "31/2023/QH15", ProposedRelation("replaces", citation, ""), issuer="Quốc hội")
    confirm(library)
    assert load(library, law).status == "replaced"
    with library.house.office.connect() as connection:
        assert resolve(connection, replace(citation, year=2024)) == []


def test_an_act_without_number_or_date_is_no_proposal(library):
    key, clerk = add(library, "", cite("annuls"), issuer="", checked=False), library.house.clerk
    assert confirm(library) == 0
    assert f"{LIBRARY}/{key}" in clerk.open(f"{LIBRARY}?state=unchecked&issuer=-").text
    assert send(clerk, f"{LIFE}/{key}/edit", title="Lệ phí", notation="7/qd-ubnd")
    assert "/0001" not in clerk.text()
    act = load(library, key)
    assert (act.number, act.day, act.issuer) == ("07/QĐ-UBND", None, "")


def test_a_typed_resolution_gets_its_text_once(library):
    send(library.house.clerk, f"{LIFE}/new", title="Phí cũ", notation=OLD, day="1/7/2020")
    assert add(library, OLD, checked=False) == add(library, OLD, checked=False) == "n1"
    assert library.house.rows(entered, "title", "checked") == [("Phí cũ", True)]
    assert "Xe máy" in library.house.clerk.open(f"{LIBRARY}/n1").text


def test_imports_fill_no_select_box_and_take_only_the_councils_numbers(library):
    ours = add(library, OLD)
    add(library, NEW, issuer=MERGED)
    with library.house.office.connect() as connection:
        assert connection.scalars(*implementations_of(TYPED_NUMBERS, [SLICE])).all() == [OLD]
        assert not resolutions_by_key(connection)
    assert OLD in library.house.clerk.open(f"/office/supervision/new?resolution={ours}").text
    assert send(library.house.clerk, f"{LIFE}/new", title="Của ta", notation=NEW, day="1/7/2022")


@pytest.mark.both_databases
def test_removing_an_act_erases_its_text_and_file(library):
    house = library.house
    digest = save_file(house.office, house.site.auth.settings, BytesIO(b"text"), 1)
    key = add(library, NEW, cite("annuls"), digest=digest)
    assert house.clerk.open(f"{LIBRARY}/{key}/file").content == b"text"
    press(library, key, "resolution")
    assert not any(house.rows(table, "id") for table in (entered, links, link_passages, passages))
    with house.office.connect() as connection:
        assert not connection.execute(files.select()).all()


def test_old_addresses_lead_to_the_library_with_modules_off(library):
    clerk = library.house.clerk
    recorded(library)
    with library.change() as tx:
        profile.save(tx, modules_off="tasks supervision")
    for old, new in (
        ("/office/resolutions/1?day=2026-01-01", "/1?day=2026-01-01"),
        (f"{LIFE}/1", "/1"),
    ):
        assert clerk.follow(clerk.open(old)) == LIBRARY + new
        assert "Về aid" in clerk.page
        assert "/1/file" not in clerk.page
        assert "/office/tasks" not in clerk.page
        assert "/office/supervision" not in clerk.page


def test_a_relation_from_a_text_leaves_an_act_whose_number_is_corrected(library):
    old, new = add(library, OLD), add(library, NEW, cite("annuls"))
    confirm(library)
    assert send(library.house.clerk, f"{LIFE}/{old}/edit", title="Phí chợ")
    assert library.house.rows(links, "target") == [(old,)]
    assert send(library.house.clerk, f"{LIFE}/{old}/edit", notation="15/2020/NQ-HĐND")
    assert load(library, old).status == "in_force"
    assert [(made.label, made.to) for made in load(library, new).made] == [(OLD, None)]


def test_a_clerk_corrects_adds_and_rejects_the_dates_of_parts(library):
    read = PartDate("Điều 2", [Place("2")], date(2030, 1, 1), None, "Điều 2 có hiệu lực từ 2030")
    key, clerk = add(library, OLD, part_dates=[read]), library.house.clerk

    def statuses(day):
        act = load(library, key, day)
        return [act.force(Place(article), 0).status for article in ("1", "2")]

    assert statuses("2029-12-31") == ["in_force", "not_yet"]
    assert read.passage in clerk.open(f"{LIBRARY}/{key}").text
    assert send(clerk, f"{LIFE}/{key}/relations/1", kind="starts", part="Điều 2", day="1/1/2028")
    assert send(clerk, f"{LIFE}/{key}/relate", kind="ends", part="Điều 1", until="31/12/2027")
    with library.change() as tx:  # reading the text again leaves the correction alone
        store_part_dates(tx, key, [read])
    assert statuses("2027-12-31") == ["in_force", "not_yet"]
    assert statuses("2028-01-01") == ["expired", "in_force"]
    assert not send(clerk, f"{LIFE}/{key}/relate", kind="starts", part="Điều 1")
    press(library, key, "reject1")
    assert statuses("2027-12-31") == ["in_force", "in_force"]
    press(library, key, "uncheck")
    assert statuses("2027-12-31") == ["unchecked", "unchecked"]
