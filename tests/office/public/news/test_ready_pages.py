"""What the ready drafts of standing pages say."""

from datetime import date

import pytest

from office.council.roster.tables import mandates, terms
from office.kit.changes import change
from office.kit.rights.tables import post, unit
from office.public.news import markup
from office.public.news.ready_pages import ready_page
from tests.hub.auth.hall import START, THE_HUB

pytestmark = pytest.mark.slow
SINCE = {"first_day": date(2020, 1, 1)}


def test_the_bodies_name_serving_delegates_and_no_staff(office_db):
    with change(office_db, THE_HUB, START) as tx:
        term = tx.insert(terms, name="XI", years="", **SINCE)
        body = tx.insert(
            unit, kind="committee", name="Ban <A>", name_order="", words="", identity=""
        )
        for person in ("Hà", "Sơn", "staff"):
            tx.insert(post, unit=body, person=person, rank="head", title="Trưởng ban", **SINCE)
        for person, last_day in (("Hà", None), ("Sơn", date(2021, 1, 1))):
            held = {"person": person, "name": person, "last_day": last_day}
            tx.insert(mandates, term=term, sex="", reason="", **held, **SINCE)
        page = ready_page(tx.connection, "bodies", START)
    assert markup.lines(page.body)[1:-1] == ["Ban <A>", "Hà, Trưởng ban"]


def test_the_page_on_complaints_asks_for_a_signature_and_leads_to_the_form(office_db):
    with office_db.connect() as connection:
        body = ready_page(connection, "complaints", START).body
    assert "chữ ký hoặc điểm chỉ" in body
    assert '<a href="/contact/complaint">' in body
