"""The roster over a term, by file and by hand."""

from datetime import date

import pytest

from hub.auth import accounts
from hub.auth.posts import PostRole
from hub.auth.service import Door
from office.casework.tasks.giving.bodies import Bodies
from office.council.roster.operations import end_mandate
from office.council.roster.queries import bodies_on, list_mandates, members_on
from office.council.roster.tables import mandates
from office.council.units.forms import UnitForm
from office.kit.changes import change
from office.kit.rights.actors import posts_of
from office.kit.rights.tables import BODY_KINDS, post, unit
from tests.hub.auth.hall import ADMIN, CLERK, THE_HUB
from tests.office.council.roster.lists import (
    FIRST,
    ROSTER,
    SECOND,
    import_list,
    panel,
    preview,
    serving,
    submit,
)
from tests.office.forms import filled


@pytest.fixture
def clerk(backoffice):
    import_list(backoffice.clerk, FIRST)
    return backoffice.clerk


def members(backoffice, kind, day):
    day = date.fromisoformat(day)
    with backoffice.office.connect() as connection:
        body = bodies_on(connection, day, kind)[0]
        return [(one.person, *one.titles) for one in members_on(connection, body.id, day)]


@pytest.mark.both_databases
def test_a_second_list_names_its_changes_and_closes_the_leavers_account(backoffice, clerk):
    accounts.new_card(backoffice.doors, "DB004", THE_HUB, backoffice.now)
    first = serving(backoffice.office, "2021-01-01")
    path = preview(clerk, SECOND, "2024-06-01")
    assert "Kiều Đình ToạiDB003" in panel(clerk, "gone")
    assert "Pháp chế HĐND tỉnh → Phó Chủ tịch HĐND tỉnh" in panel(clerk, "changed")
    assert "Đoàn Mỹ Duyên" in panel(clerk, "new")
    assert "1 mới, 1 thay đổi, 1 không còn" in clerk.page
    clerk.follow(clerk.fill_in(path, close=["DB003", "DB004", CLERK]))
    assert "Thôi làm đại biểu từ 01/06/2024" in clerk.page
    assert serving(backoffice.office, "2024-05-31") == first
    *stayed, newcomer = serving(backoffice.office, "2024-06-01")
    assert stayed == ["DB001", "DB002", "DB004", "DB005"]
    known = {one.person: one for one in accounts.list_accounts(backoffice.doors)}
    assert [person for person in known if known[person].closed] == ["DB003"]
    assert (known["DB004"].has_card, known[newcomer].has_card) == (True, False)
    assert members(backoffice, "committee", "2024-05-31") == [("DB002", "Trưởng ban")]
    assert members(backoffice, "committee", "2024-06-01") == []
    assert members(backoffice, "standing", "2024-06-01") == [
        ("DB001", "Chủ tịch HĐND"),
        ("DB002", "Phó Chủ tịch HĐND"),
    ]
    assert [one[0] for one in members(backoffice, "group", "2024-06-01")] == ["DB001", "DB002"]
    preview(clerk, SECOND)
    assert "0 mới, 0 thay đổi, 0 không còn" in clerk.page


@pytest.mark.slow
def test_a_mistaken_departure_is_taken_back_with_its_posts(backoffice, clerk):
    with backoffice.office.connect() as connection:
        mandate = connection.execute(mandates.select().filter_by(person="DB002")).one()
    path = f"/office/roster/{mandate.id}"
    clerk.open(f"{path}/leave")
    clerk.follow(clerk.fill_in(f"{path}/leave", day="01/06/2024", reason="Chuyển công tác"))
    assert "DB002" not in serving(backoffice.office, "2024-06-01")
    clerk.follow(clerk.open(path))
    clerk.follow(clerk.fill_in(f"{path}/resume"))
    assert "DB002" in serving(backoffice.office, "2024-06-01")
    assert members(backoffice, "committee", "2024-06-01") == [("DB002", "Trưởng ban")]
    assert "/resume" not in clerk.page


@pytest.mark.slow
def test_namesakes_whom_nothing_tells_apart_must_be_identified(backoffice, clerk):
    path = preview(
        clerk, "STT;Họ và tên;Tổ đại biểu\n1;Tôn Thất Khiêm;1\n2;Kiều Đình Toại;3\n", "2024-01-01"
    )
    assert "Toại" not in panel(clerk, "gone")
    assert clerk.fill_in(path).status_code == 400
    assert clerk.follow(clerk.fill_in(path, **{"who-DB002": "DB004"})).endswith("again")
    assert clerk.fill_in(path, day="31/02").status_code == 400
    clerk.follow(clerk.fill_in(path))
    now = serving(backoffice.office, "2024-01-01")
    assert (list(now), now["DB001"].role) == (["DB001", "DB004"], "chair")
    assert (now["DB004"].group, now["DB004"].constituency) == ("Tổ đại biểu số 3", "Mẫu Hòa")
    clerk.follow(clerk.fill_in(f"{ROSTER}/undo"))
    assert len(serving(backoffice.office, "2024-01-01")) == 5


@pytest.mark.slow
def test_changes_by_hand_apply_from_their_day(backoffice, clerk):
    assert submit(clerk, f"{ROSTER}/3/edit", group="2", title="Bác sĩ", day="01/01/2024")
    assert submit(clerk, f"{ROSTER}/3/edit", group="3", constituency="Mẫu Lộc", day="01/01/2023")
    states = [serving(backoffice.office, f"{year}-01-01")["DB003"] for year in (2022, 2023, 2024)]
    assert [
        (one.title, one.constituency, *(held.body for held in one.positions)) for one in states
    ] == [
        ("Đại biểu", "Mẫu An", "Tổ đại biểu số 1 - Mẫu An"),
        ("Đại biểu", "Mẫu Lộc", "Tổ đại biểu số 3"),
        ("Bác sĩ", "Mẫu Lộc", "Tổ đại biểu số 2 - Mẫu Hòa"),
    ]
    assert not submit(clerk, f"{ROSTER}/3/edit", title="x", day="01/01/2020")
    assert not submit(clerk, f"{ROSTER}/3/edit", name="Người Kế Nhiệm")
    clerk.follow(clerk.fill_in(f"{ROSTER}/3/edit", name="Kiều Đình Toàn", person="same"))
    assert accounts.names(backoffice.doors)["DB003"] == "Kiều Đình Toàn"
    assert submit(clerk, f"{ROSTER}/3/posts/new", body="Ban Pháp chế", day="01/02/2024")
    assert submit(clerk, f"{ROSTER}/2/posts/3", day="01/03/2024")
    assert members(backoffice, "committee", "2024-03-01") == [("DB003", "Ủy viên")]
    assert submit(clerk, f"{ROSTER}/3/leave", day="01/01/2025", reason="Chuyển công tác")
    assert members(backoffice, "committee", "2025-01-01") == []
    assert f'href="{ROSTER}/handover"' in clerk.page
    clerk.open(f"{ROSTER}/handover")
    closing = filled(clerk.page, f"{ROSTER}/handover") | {"close": "DB003"}
    assert clerk.browser.post(f"{ROSTER}/handover", data=closing).status_code == 303
    assert accounts.find(backoffice.doors, "DB003").closed


@pytest.mark.slow
def test_a_namesake_joins_with_an_account_of_their_own(backoffice, clerk):
    new = {"name": "Khúc Thụy Miên", "day": "01/01/2024"}
    assert not submit(clerk, f"{ROSTER}/new", **new)
    assert not submit(clerk, f"{ROSTER}/new", person="DB005", **new)
    assert "đã là đại biểu" in clerk.refusal()
    assert submit(clerk, f"{ROSTER}/new", person="+", **new)
    assert list(accounts.names(backoffice.doors).values()).count(new["name"]) == 2
    assert [len(serving(backoffice.office, day)) for day in ("2023-12-31", "2024-01-01")] == [5, 6]
    own = accounts.names(backoffice.doors)[CLERK]
    assert not submit(clerk, f"{ROSTER}/new", name=own, person=CLERK, role="chair")
    assert "Không tự giao" in clerk.refusal()


@pytest.mark.slow
def test_a_new_term_ends_the_old_one_and_the_re_elected_keep_their_ids(backoffice, clerk):
    term = {"name": "Khóa XI", "years": "2026 – 2031"}
    assert not submit(clerk, f"{ROSTER}/terms/new", first_day="01/01/2021", **term)
    assert submit(clerk, f"{ROSTER}/terms/new", first_day="01/01/2026", **term)
    assert members(backoffice, "standing", "2026-01-01") == []
    preview(clerk, FIRST)
    assert "sẽ được lưu vào khóa XI (2026-2031)" in clerk.page
    path = preview(clerk, SECOND)
    assert clerk.fill_in(path).status_code == 400  # no dates of birth, so only names are equal
    same = {"who-DB001": "DB001", "who-DB002": "DB002", "who-DB003": "DB004", "who-DB004": "DB005"}
    clerk.follow(clerk.fill_in(path, **same))
    assert "DB003" in panel(clerk, "gone")
    clerk.follow(clerk.fill_in(path))
    old, new = (serving(backoffice.office, day) for day in ("2025-12-31", "2026-01-01"))
    assert old.keys() - new.keys() == {"DB003"}
    for month in ("03", "02"):
        assert submit(clerk, f"{ROSTER}/terms/2", first_day=f"10/{month}/2026")
        assert [serving(backoffice.office, f"2026-{month}-{day}") for day in ("09", "10")] == [
            old,
            new,
        ]
    assert not submit(clerk, f"{ROSTER}/terms/2", first_day="01/01/2020")


@pytest.mark.slow
def test_the_usual_bodies_are_added_once_and_known_by_short_names(backoffice, clerk):
    clerk.open("/office/units")
    clerk.follow(clerk.fill_in(f"{ROSTER}/bodies/add"))
    kinds = [kind for (kind,) in backoffice.rows(unit, "kind")]
    assert [kinds.count(kind) for kind in ("standing", "peoples_committee", "committee")] == [
        1,
        1,
        3,
    ]
    roles = {held.role for held in posts_of(backoffice.office, "DB001", backoffice.now)}
    assert roles == {PostRole.COMMITTEE_HEAD, PostRole.GROUP_MEMBER}
    with backoffice.office.connect() as connection:
        bodies = Bodies(connection, date(2026, 1, 1))
    leads = {
        "Văn phòng": "Văn phòng Đoàn ĐBQH và HĐND",
        "Văn phòng HĐND tỉnh": "Văn phòng Đoàn ĐBQH và HĐND",
        "Ủy ban nhân dân": "UBND tỉnh",
        "Thường trực HĐND tỉnh": "Thường trực HĐND",
        "Văn phòng UBND tỉnh": "Văn phòng UBND tỉnh",
        "Văn phòng Tỉnh ủy": "",
        "UBND các xã": "",
    }
    assert {name: bodies.charge(f"Giao {name} tổng hợp ý kiến.").lead for name in leads} == leads


@pytest.mark.parametrize(
    ("name", "typed", "kind"),
    [
        ("Thường trực HĐND tỉnh", "Thường trực HĐND", "standing"),
        ("UBND tỉnh Mẫu Bình", "UBND", "peoples_committee"),
        ("UBND xã Mẫu An", "UBND", "commune"),
    ],
)
def test_a_units_kind_is_read_as_offices_write_it(name, typed, kind):
    form = UnitForm("vi", {"name": name, "kind": typed})
    assert (form.accepted(), form.data["kind"]) == (True, kind)


def test_the_preview_asks_about_a_mistyped_committee(backoffice):
    clerk = backoffice.clerk
    path = preview(clerk, "Họ và tên;Ban\nLê Văn An;Ban Pháp chếê (Trưởng ban)\n", "2026-01-01")
    assert "“Ban Pháp chếê” là Ban nào?" in clerk.page
    clerk.follow(clerk.fill_in(path))
    assert members(backoffice, "committee", "2026-11-30") == [("DB001", "Trưởng ban")]


def test_a_post_in_the_councils_bodies_needs_a_mandate(backoffice, clerk):
    admin, today = backoffice.signed_in(ADMIN, Door.DESK), date(2026, 11, 30)
    values = {"title": "Tổ trưởng", "rank": "head"}
    for kind in BODY_KINDS:
        with change(backoffice.office, THE_HUB, backoffice.now) as tx:
            body = bodies_on(tx.connection, today, kind)[0].id
            tx.insert(post, unit=body, person=CLERK, first_day=today, **values)
        form = f"/office/units/{body}/posts/new"
        assert not submit(admin, form, person=CLERK, **values)
        assert CLERK not in [member[0] for member in members(backoffice, kind, str(today))]
    assert posts_of(backoffice.office, CLERK, backoffice.now) == ()
    assert submit(admin, form, person="DB005", **values)
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        end_mandate(tx, list_mandates(tx.connection)[3], date(2027, 1, 1))
    assert not submit(admin, form, person="DB004", first_day="01/02/2027", **values)
    assert "Chỉ đại biểu mới giữ chức vụ" in admin.page
