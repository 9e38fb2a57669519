"""Two councils exchange documents over the simulator's socket while it fails in every way."""

from itertools import cycle

import pytest

from office.kit.files.content import read_stored_file
from office.papers.exchange.simulator.faults import Faults, set_faults
from office.papers.exchange.simulator.server import running
from office.papers.exchange.tables import PATH, copies, enclosures, inbox, link, outbox
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import deliveries
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import OPAQUE, rounds, two_councils
from tests.office.papers.registers.desk import read

pytestmark = pytest.mark.slow

FAULTS = (
    Faults(lose_answers=True),
    Faults(duplicate=True, reorder=True),
    Faults(away=True),
    Faults(duplicate=True, lose_answers=True),
    Faults(reorder=True),
)


def work_through(council, titles: list[str]) -> None:
    for title in titles:
        council.send(council.issue(title))
    council.round()
    for subject, state in council.rows(inbox, "subject", "state"):
        if state == "waiting":
            council.accept(subject)


def check_books(council, expected: list[str]) -> None:
    entered = council.rows(incoming, "number", "title")
    assert [it for it, _ in entered] == [*range(1, len(expected) + 1)]
    assert sorted(it for _, it in entered) == sorted(expected)
    subjects = dict(council.rows(inbox, "id", "subject"))
    kept = council.rows(enclosures, "package", "file")
    read_back = {subjects[id]: read_stored_file(council.doors.settings, it) for id, it in kept}
    assert read_back == {it: OPAQUE + it.encode() for it in expected}
    assert max(council.rows(inbox, "times")) > (2,)
    assert council.rows(copies, "status") == [("03",)] * len(expected)
    assert council.rows(deliveries, "state") == [("received",)] * len(expected)
    assert all(ended and not fault for ended, fault in council.rows(outbox, "ended_at", "fault"))


@on_sqlite
@pytest.mark.long
@pytest.mark.timeout(180)
def test_fifty_documents_arrive_once_and_whole(tmp_path, office_db, bundled):
    folder, faults = tmp_path / "axis", cycle(FAULTS)
    with running(folder) as axis, two_councils(tmp_path, office_db, exchange_url=axis.url) as both:
        rounds(*both)
        titles = {it: [f"Nghị quyết {n} của {it.code}" for n in range(25)] for it in both}
        for first in range(0, 25, 3):
            set_faults(folder, next(faults))
            for one in both:
                work_through(one, titles[one][first : first + 3])
        set_faults(folder, Faults())
        for one in both * 3:
            work_through(one, [])
        for one, other in (both, both[::-1]):
            check_books(one, titles[other])


@on_sqlite
def test_while_the_axis_is_down_the_clerk_is_told_and_the_order_is_kept(
    tmp_path, office_db, bundled
):
    folder, titles = tmp_path / "axis", ["một", "hai", "ba"]
    with running(folder) as axis, two_councils(tmp_path, office_db, exchange_url=axis.url) as both:
        (us, them), since = both, set()
        rounds(*both)
        set_faults(folder, Faults(away=True))
        for title in titles:
            us.send(us.issue(title))
            rounds(us, us, us)  # more often than any job is tried
            since |= {*us.rows(link, "away_since")}
        for page in (PATH, f"{PATH}?view=queued", f"{PATH}/out/2"):
            assert "Trục mất kết nối từ" in read(us.clerk, page)
        assert ("3 gói chờ gửi" in us.clerk.text(), len(since)) == (True, 1)
        assert {*us.rows(deliveries, "state")} == {("unsent",)}
        set_faults(folder, Faults())
        rounds(us, them)
        assert [it for (it,) in them.rows(inbox, "subject")] == titles
        assert "mất kết nối" not in read(us.clerk, PATH)
        check_a_rejected_package_holds_up_no_other(us, them)


def check_a_rejected_package_holds_up_no_other(us, them) -> None:
    us.know(name="Sở Lạ", code="H7")
    us.send(us.issue("lạc", b"", "Sở Lạ"))
    us.send(us.issue("bốn"))
    rounds(us, them)
    assert "Không gửi được" in read(us.clerk, f"{PATH}/out/4")
    assert them.rows(inbox, "subject")[-1] == ("bốn",)
