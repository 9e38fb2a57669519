"""Older resolutions are entered and related; a recorded one is read from the record."""

from datetime import date

import pytest

from nghitruong.demo.office.resolution_life import add_demo_lives
from office.casework.tasks.passages import Origin
from office.decisions.record.life.rules import LIBRARY, LIFE
from office.decisions.record.life.tables import entered, links, stages
from office.decisions.record.resolutions.effect import Effects
from office.kit.tabular.cells import format_value
from office.oversight.supervision.tables import supervisions
from office.sessions.documents.rules import Kind
from tests.office.casework.tasks.workshop import DAY, Workshop
from tests.office.oversight.supervision.life.views_helpers import file, recorded, send
from tests.office.oversight.supervision.visits.travelling import add_supervision


@pytest.fixture
def shop(backoffice):
    return Workshop(backoffice)


def state(shop, key, day):
    with shop.house.office.connect() as connection:
        effects = Effects(connection)
    return effects.state(effects.known[key], day)


@pytest.mark.both_databases
def test_older_resolutions_change_each_other_on_their_day(shop):
    clerk, new = shop.house.clerk, f"{LIFE}/new"
    old = send(clerk, new, title="Phí <i>", notation="số 9/2021/nq-hdnd", day="13/8/2021")
    for notation, day, why in (
        ("09/2021/NQ-HĐND", "1/9/2021", "đã có trong danh sách"),
        ("10/2020/NQ-HĐND", "1/9/2021", "Năm trong số khác"),
        ("mười", "1/9/2021", "Không đọc được số"),
        ("10/NQ-HĐND", "", "cần ghi ngày"),
        ("", "1/9/2021", "cần ghi số"),
        ("10/NQ-HĐND", format_value(shop.today + DAY), "chưa đến"),
    ):
        assert not send(clerk, new, title="Vẫn còn", notation=notation, day=day)
        assert why in clerk.text()
        assert "Vẫn còn" in clerk.page
    later = send(clerk, new, title="Phí mới", notation="21/NQ-HĐND", day="8/12/2023")
    then_they_are_related(shop, clerk, old, later)


def then_they_are_related(shop, clerk, old, later):
    assert not send(clerk, f"{later}/stages/published", day="1/12/2023")
    send(clerk, f"{later}/stages/in_force", day="1/2/2024")
    send(clerk, f"{later}/stages/in_force", day="1/1/2024")
    assert not send(clerk, f"{old}/relate", kind="annuls", notation="21/NQ-HĐND", year="2023")
    assert not send(clerk, f"{old}/relate", kind="annuls", notation="9/2021/NQ-HĐND")
    for kind, day in (("based_on", ""), ("amends", ""), ("annuls", "1/6/2024")):
        assert send(clerk, f"{later}/relate", kind=kind, notation="9/2021/NQ-HĐND", day=day)
    assert not send(clerk, f"{later}/relate", kind="amends", notation="9/2021/NQ-HĐND")
    days = date(2023, 12, 31), date(2024, 1, 1), date(2024, 6, 1)
    assert [state(shop, "n1", it) for it in days] == ["in_force", "amended", "annulled"]
    clerk.open(f"{LIBRARY}?state=annulled&q=phi")
    assert "Phí &lt;i&gt;" in clerk.page
    assert "Phí mới" not in clerk.page
    then_it_expires_and_is_removed(shop, clerk, old, later)


def then_it_expires_and_is_removed(shop, clerk, old, later):
    send(clerk, f"{later}/stages/expired", day="1/1/2025")
    assert [state(shop, "n2", date(2025, 1, 1) - it * DAY) for it in (1, 0)] == [
        "in_force",
        "expired",
    ]
    clerk.follow(clerk.send(f"{LIFE}/acts?relation3"))
    assert state(shop, "n1", shop.today) == "amended"
    clerk.follow(clerk.send(f"{LIFE}/acts?resolution"))
    assert state(shop, "n1", shop.today) == "in_force"
    clerk.follow(clerk.send(f"{LIFE}/acts?undo"))
    assert state(shop, "n1", shop.today) == "amended"
    assert old in clerk.open("/office/search?q=phi").text


@pytest.mark.slow
def test_a_proposal_joins_the_record_whose_articles_show_their_tasks(shop):
    clerk, life = shop.house.clerk, recorded(shop)
    secret = recorded(shop, "defence", "31/2025/NQ-HĐND", closed=True, withheld=True)
    file(shop, Kind.VERIFICATION, "55/BC-BPC")
    file(shop, Kind.APPRAISAL, "66/BC-STP", to=["A4"])
    proposal = send(clerk, f"{LIFE}/new", title="Đề nghị hỗ trợ")
    send(clerk, f"{proposal}/stages/proposed", day="3/3/2025", paper="77/UBND")
    send(clerk, f"{proposal}/relate", kind="replaces", notation="9/2021/NQ-HĐND")
    assert send(clerk, f"{proposal}/edit", notation="30/2025/NQ-HĐND", day="10/7/2025") == life
    assert shop.house.rows(entered, "id") == []
    assert shop.house.rows(links, "resolution") == shop.house.rows(stages, "resolution") == [("1",)]
    for words in ("77/UBND", "55/BC-BPC", "09/07/2025 Thông qua", "20/07/2025 Có hiệu lực"):
        assert words in clerk.text()
    assert "66/BC-STP" not in clerk.page
    for path in (f"{LIFE}/1/stages/verified", f"{LIFE}/1/edit", secret, f"{LIFE}/2/articles"):
        assert clerk.open(path).status_code != 200
    then_tasks_are_given(shop, clerk, life)


def then_tasks_are_given(shop, clerk, life):
    origin = Origin(source="resolution", subject="resolution:1:aid:2", source_title="Điều 2")
    shop.judge(shop.report(shop.give("Xong rồi", origin=origin)))
    shop.give("Trễ hạn", days=-2, origin=origin)
    shop.give(
        "Của văn bản khác",
        origin=Origin(source="resolution", subject="resolution:1:aid2:2", source_title=""),
    )
    assert f"{LIFE}/1/articles" in clerk.open(life).text
    assert "Thay thế 09/2021/NQ-HĐND" in clerk.text()
    clerk.open(f"{LIFE}/1/articles")
    assert "Điều 1 Chưa giao nhiệm vụ Điều 1. Hỗ trợ <b>sau bão." in clerk.text()
    assert "Điều 2 Xong 1 trong 2 nhiệm vụ · 1 quá hạn" in clerk.text()
    assert "Của văn bản khác" not in clerk.page
    clerk.open(LIBRARY)
    assert "Xong 1 trong 2 nhiệm vụ" in clerk.text()
    assert "31/2025" not in clerk.page


def test_a_recorded_resolution_expires_on_the_day_after_its_last(shop):
    clerk = shop.house.clerk
    clerk.open(recorded(shop, expires=date(2025, 9, 30)))
    assert "01/10/2025 Hết hiệu lực" in clerk.text()


def test_the_demonstration_has_resolutions_in_several_states(shop):
    add_demo_lives(shop.house.site)
    assert [state(shop, f"n{it}", shop.today) for it in (1, 2, 3)] == [
        "replaced",
        "in_force",
        "amended",
    ]


@pytest.mark.slow
def test_a_resolution_that_a_supervision_examines_is_not_removed(shop):
    clerk = shop.house.clerk
    send(clerk, f"{LIFE}/new", title="Phí", notation="05/2020/NQ-HĐND", day="1/7/2020")
    add_supervision(shop.house.office)
    with shop.change() as tx:
        tx.update(supervisions, 1, resolution="n1")
    assert "cuộc giám sát “Đất công”" in clerk.send(f"{LIFE}/acts?resolution").text
    assert shop.house.rows(entered, "title") == [("Phí",)]


@pytest.mark.slow
def test_a_supervision_follows_a_resolution_that_joins_the_record(shop):
    recorded(shop)
    typed = send(shop.house.clerk, f"{LIFE}/new", title="Hỗ trợ")
    add_supervision(shop.house.office)
    with shop.change() as tx:
        tx.update(supervisions, 1, resolution="n1")
    send(shop.house.clerk, f"{typed}/edit", notation="30/2025/NQ-HĐND", day="10/7/2025")
    assert shop.house.rows(supervisions, "resolution") == [("1",)]
