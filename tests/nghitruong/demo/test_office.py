"""The office's demonstration data follows the list of slices."""

from contextlib import closing
from importlib.util import find_spec

import httpx
import pytest
from sqlalchemy import select

from hub.auth.service import Door
from hub.clock import localtime
from nghitruong.demo.office import registry
from office.kit.hooks import DEMO_DATA
from office.kit.registry import implementations_of, job_kinds
from office.kit.slice import Slice
from office.papers.outgoing.hooks import TYPED_NUMBERS
from office.papers.outgoing.series import TYPE_CODES, USUAL_CODES, next_number
from office.papers.outgoing.tables import outgoing
from office.papers.registers.notation import number_key
from tests.pictures.council import CLERK, Council, prepared, serving
from tests.support.pace import PATIENCE


def test_all_data_and_jobs_belong_to_a_slice():
    packages = registry.DATA | registry.JOBS
    assert [package for package in packages if not find_spec(f"{package}.slice")] == []


def test_only_listed_slices_get_data_and_in_their_order(monkeypatch):
    def adding(name):
        return lambda site: site.append(name)

    listed = {
        "first": Slice(),
        "gifts": Slice(hooks=[DEMO_DATA.implement(adding("gifts"))]),
        "last": Slice(),
    }
    data = {name: adding(name) for name in ("last", "withdrawn", "first")}
    monkeypatch.setattr(registry, "SLICES", listed)
    monkeypatch.setattr(registry, "slices", listed.values)
    monkeypatch.setattr(registry, "DATA", data)
    added = []
    registry.add_demo_data(added)
    assert added == ["first", "gifts", "last"]


def test_workers_know_the_jobs_that_make_the_data():
    assert {"intake.demo", "publishing.demo"} <= job_kinds().keys()


@pytest.mark.slow
def test_no_number_is_used_twice_or_offered_again(tmp_path, bundled):
    queries = [select(outgoing.c.notation, outgoing.c.day)]
    queries += implementations_of(TYPED_NUMBERS)
    council = Council(tmp_path / "data", lambda send, now: prepared(send, now)[1])
    with closing(council.house) as app, app.site.office.connect() as connection:
        today = localtime(app.site.now()).date()
        used = [row for query in queries for row in connection.execute(query) if row.day]
        offered = [next_number(connection, series, today, "VP") for series in TYPE_CODES]
    keys = [(it.day.year, number_key(it.notation, USUAL_CODES.values())) for it in used + offered]
    assert len(used) > 20
    assert [key for key in keys if keys.count(key) > 1] == []


@pytest.mark.slow
def test_the_hand_over_shows_a_leavers_question(tmp_path, bundled):
    council = Council(tmp_path / "data", lambda send, now: prepared(send, now)[1])
    with serving(council):
        cookies = council.cookies(CLERK, Door.DESK)
        with httpx.Client(base_url=council.url, cookies=cookies, timeout=PATIENCE) as clerk:
            page = clerk.get("/office/roster/handover").text
    assert "Xe cấp cứu cho các xã vùng cao" in page
    assert "Chưa có người nhận" in page
