"""Reports come in once, within limits, and are on the disk when they are acknowledged."""

import secrets
from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest
from sqlalchemy import event, select
from starlette.responses import PlainTextResponse

from hub.errors import UserError
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback.intake import Report, receive_all
from office.casework.feedback.tables import cases, looks, photos, reporters
from office.kit.changes import history
from office.kit.files.content import read_stored_file
from office.kit.files.tables import files
from office.kit.registry import secrecy_slices
from office.kit.search.tables import search_terms
from portal.kit.app import PortalApp
from portal.kit.group_commit import GroupWriter
from portal.kit.intake import REPORTS_PER_DEVICE, UNPROVEN_TOTAL_FACTOR
from portal.kit.page import Page
from portal.kit.proof_of_work import is_valid_proof
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until


def take(visit):
    intake, report = visit.portal.intake, Report(key=visit.form["key"])
    if "case" in visit.form:
        return PlainTextResponse(intake.join(visit, int(visit.form["case"]), report).code)
    return PlainTextResponse(intake.report(visit, report, visit.photos).code)


def sender(public, **settings):
    public.rebuilt(**settings)
    public.app = PortalApp(public.portal, [Page("/send", post=take, photos=True)])
    browser = public.guest().browser

    def send(*sent: bytes, proven=True, address="192.0.2.1", **form):
        key = form.setdefault("key", secrets.token_hex(16))
        form |= {"proof": public.proof(key)} if proven else {}
        headers = {"accept": "application/json", "x-forwarded-for": address}
        files = [("photo", ("a.jpg", it)) for it in sent]
        return browser.post("/send", data=form, files=files, headers=headers)

    return send


@pytest.mark.slow
def test_a_report_is_kept_once_with_its_clean_photo(public):
    send, house = sender(public), public.street.house
    photo, key = picture("road", mended=False).getvalue(), secrets.token_hex(16)
    code = send(photo + b"at home", b"", key=key).text
    assert send(*[photo] * 4).json()["reason"] == "kit.many_photos"
    assert send(key="short", proven=False).json()["reason"] == "kit.bad_key"
    assert send(case="999").status_code == 404
    assert send(case="1").text == code
    public.switch(takes_reports=False)
    assert send().json()["reason"] == "kit.not_taking"
    assert send(photo, key=key).text == code
    assert house.rows(cases, "code", "people") == [(code, 2)]
    [(digest,)] = house.rows(photos, "file")
    assert b"at home" not in read_stored_file(public.portal.settings, digest)
    with house.office.connect() as connection:
        assert connection.execute(select(files.c.digest, files.c.damaged)).all() == [
            (digest, False)
        ]


@pytest.mark.slow
def test_limits_by_device_and_address_and_tighter_without_proof(public):
    send = sender(public, portal_reports_hour=REPORTS_PER_DEVICE + 1, portal_plain_reports_hour=1)
    assert [send(device="a").status_code for _ in range(REPORTS_PER_DEVICE + 1)][-2:] == [200, 429]
    assert [send(device="b").status_code for _ in range(2)] == [200, 429]
    assert send(device="b", address="192.0.2.2").status_code == 200
    assert [send(proven=False).status_code for _ in range(2)] == [200, 429]
    for _ in range(UNPROVEN_TOTAL_FACTOR - 1):
        public.portal.limits.take("plain in all", UNPROVEN_TOTAL_FACTOR, "", public.portal.now())
    assert send(proven=False, address="192.0.2.3").headers["retry-after"]
    public.street.pass_days(1)
    assert send(device="a").status_code == 200


def test_a_proof_fits_one_key_and_one_difficulty():
    key, proof = "0123456789abcdef", "14816.35474.11220.6950.37801.5621.23834.48352"  # by pow.js
    assert is_valid_proof(key, proof, 17)
    assert not is_valid_proof(key, proof, 20)
    assert not is_valid_proof(key[::-1], proof, 17)
    assert not is_valid_proof(key, proof.rpartition(".")[0], 17)


@pytest.mark.both_databases
def test_those_who_wait_share_a_commit_and_one_failure_harms_no_other(street):
    case, office = street.reported(), street.house.office
    together, writing, go, commits = GroupWriter(office), Event(), Event(), []
    event.listen(office, "commit", commits.append)

    def work(connection, people: list[str]) -> list[str]:
        seen = {"feedback": case, "reason": "", "at": 0}
        connection.execute(looks.insert(), [seen | {"person": it} for it in people])
        writing.set()
        assert go.wait(PATIENCE)
        if "bad" in people:
            raise UserError("kit.bad_key")
        return [it.upper() for it in people]

    with ThreadPoolExecutor(4) as pool:
        pool.submit(together.write, work, "a")
        assert writing.wait(PATIENCE)
        _, bad, last = (pool.submit(together.write, work, it) for it in ("b", "bad", "c"))
        wait_until(lambda: len(together._waiting) == 3, PATIENCE)
        go.set()
    with pytest.raises(UserError):
        bad.result()
    assert sorted(street.house.rows(looks, "person")) == [("a",), ("b",), ("c",)]
    assert (len(commits), last.result()) == (2, "C")


def test_the_slices_are_imported_before_the_lock_is_taken(office_db):
    def work(connection, items):
        return [secrecy_slices.cache_info().currsize]

    secrecy_slices.cache_clear()
    assert GroupWriter(office_db).write(work, None) == 1


def test_a_group_of_reports_makes_each_case_once_and_each_can_be_found(street):
    street.reported(key="a" * 16)
    [(before,)] = street.house.rows(cases, "code")
    group = [Report(key=it * 16, village=f"Thôn {it}", said=it) for it in "bacb"]
    with street.change() as tx:
        made = receive_all(tx, street.seal, group)
        indexed = select(*search_terms.c["row_id", "terms"]).filter_by(table_name=cases.name)
        terms = dict(tx.connection.execute(indexed).all())
    assert [it.village for it in made][::2] == ["Thôn b", "Thôn c"]
    assert (made[1].code, made[3]) == (before, made[0])
    assert all(it.code in terms[it.id] for it in made)
    said = dict(street.house.rows(reporters, "feedback", "said"))
    assert (len(said), said[made[0].id], said[made[2].id]) == (3, "b", "c")
    with street.house.office.connect() as connection:
        words = connection.scalar(select(cases.c.words).filter_by(id=made[2].id))
        logged = history(connection, cases, made[2].id)[0].after
    assert logged == made[2].as_dict() | {"words": words}
