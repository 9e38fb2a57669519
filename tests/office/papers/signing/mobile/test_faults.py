"""Whatever fails, the phone asks once and no given signature is lost."""

import json
from threading import Event

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.errors import UserError
from nghitruong.demo.phone_service import SECRET
from office.administration.admin.connections import declared_connections
from office.kit.connections.tables import connection_status
from office.kit.jobs.kinds import Interrupted
from office.papers.signing.mobile import jobs, services
from office.papers.signing.mobile.mysign import MySign
from office.papers.signing.mobile.smartca import SmartCA
from office.papers.signing.operations import Signing
from office.papers.signing.verification import check_pdf
from tests.office.papers.signing.bureau import CHAIR, SECRETARY
from tests.office.papers.signing.mobile.phone import CITIZEN, POLL, SEND
from tests.support.pace import PATIENCE

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("office_url", [""])]
both = pytest.mark.parametrize("name", ["smartca", "mysign"])
HTML = b"<html><body>Bad gateway</body></html>"


def failing(bureau) -> dict[str, bool]:
    with bureau.office.connect() as connection:
        rows = connection.execute(select(connection_status))
        return {row.name: row.failing_since is not None for row in rows}


def die_after(patch, owner, method):
    real = getattr(owner, method)

    def dying(*args):
        real(*args)
        raise Interrupted

    patch.setattr(owner, method, dying)


@both
def test_outages_need_no_second_confirmation(phone, bureau, service, authority, name, monkeypatch):
    bureau.set(signing_time_url=authority.time_url)
    paper = bureau.submit(CHAIR)
    service.before = {SEND: (503, HTML)}
    assert "đang tự thử lại" in phone.start()
    service.before = {}
    service.tokens.clear()
    assert "đang tự thử lại" not in phone.tick()
    for reply in ((502, HTML), (200, HTML), (200, b""), (200, b"{}"), (500, SECRET.encode())):
        service.before = {POLL: reply}
        assert "đang tự thử lại" in phone.confirm(minutes=2)
        assert SECRET not in bureau.chair.page
    released = Event()
    service.before = {}
    service.after = {POLL: lambda: (released.wait(PATIENCE) and 200, b"")}
    with monkeypatch.context() as patch:
        patch.setattr(services, "TIMEOUT", 0.05)
        assert "127.0.0.1" in phone.tick()
    released.set()
    assert failing(bureau) == {name: True}
    service.after = {}
    service.tokens.clear()
    authority.down = "tsa"
    assert "Đã xác nhận" in phone.tick()
    assert failing(bureau) == {name: False, "time_stamps": True}
    authority.down = ""
    assert "Đã ký 1/1" in phone.tick()
    assert (service.sizes, failing(bureau)["time_stamps"]) == ([1], False)
    assert check_pdf(bureau.pdf(paper), bureau.settings).verdict == "valid"


@both
def test_a_request_whose_answer_is_lost_is_not_repeated(phone, bureau, service, name, monkeypatch):
    outcome = "Đã ký 1/1" if name == "smartca" else "hãy từ chối rồi ký lại"
    for reply in ((504, HTML), (200, b""), None):
        paper = bureau.submit(CHAIR)
        service.after = {SEND: lambda reply=reply: reply} if reply else {}
        if not reply:
            die_after(monkeypatch, SmartCA if name == "smartca" else MySign, "send")
        phone.start(paper=f"{paper}:{bureau.row(paper).pdf}")
        assert outcome in phone.confirm()
    assert service.sizes == [1, 1, 1]


def test_a_worker_that_dies_after_a_commit_signs_nothing_twice(phone, bureau, monkeypatch):
    papers = [bureau.submit(CHAIR), bureau.submit(CHAIR)]
    phone.start()
    with monkeypatch.context() as patch:
        die_after(patch, Signing, "commit")
        phone.confirm(minutes=600)
    assert [bureau.row(paper).state for paper in papers] == ["signed", "signing"]
    signed = bureau.row(papers[0]).pdf
    assert "Đã ký 2/2" in phone.tick()
    assert bureau.row(papers[0]).pdf == signed


def test_a_worker_whose_job_was_taken_over_sends_nothing(phone, bureau, service, monkeypatch):
    send = jobs.BatchRun.send

    def stalled(run):
        monkeypatch.setattr(jobs.BatchRun, "send", send)
        phone.tick()
        return send(run)

    monkeypatch.setattr(jobs.BatchRun, "send", stalled)
    bureau.submit(CHAIR)
    phone.start()
    assert "Đã ký 1/1" in phone.confirm()
    assert service.sizes == [1]


@both
def test_an_earlier_answer_signs_nothing(phone, bureau, service):
    bureau.submit(CHAIR)
    phone.start()
    phone.confirm()
    earlier = service.last.signatures
    paper = bureau.submit(CHAIR, SECRETARY)
    phone.start()
    service.last.signatures = earlier
    assert "Đã ký 0/1" in phone.confirm(minutes=6)
    assert check_pdf(bureau.pdf(paper), bureau.settings).verdict == "unsigned"


def test_every_wait_ends(phone, bureau, service):
    bureau.submit(CHAIR)
    refused = (200, json.dumps({"status_code": 403, "message": "Khóa", "data": ""}).encode())
    for before, minutes, said in (
        ({}, 6, "Hết thời gian chờ"),
        ({SEND: refused}, 0, "403 Khóa"),
        ({SEND: (503, b"")}, 6, "503"),
        ({POLL: (502, b"")}, 31, "502"),
    ):
        service.before = before
        phone.start()
        phone.tick()
        assert "Đã ký 0/1" in phone.tick(minutes)
        assert said in bureau.chair.refusal()


def test_the_administrators_tests(phone, bureau, service, authority, tmp_path):
    def reason(name, **changes):
        try:
            declared_connections()[name].test(bureau.office, replace(bureau.settings, **changes))
        except UserError as error:
            return error.reason
        return ""

    for name in ("smartca", "mysign"):
        assert reason(name) == "mobile.no_test_user"
        bureau.set(**{f"signing_{name}_test_user": CITIZEN})
        assert reason(name) == ""
        assert reason(name, **{f"signing_{name}_secret": "sai"}) == "mobile.unknown_account"
    assert not service.prompts
    bureau.set(signing_remote_url=authority.url, signing_time_url=authority.time_url)
    assert reason("remote_signing") == reason("time_stamps") == ""
    assert reason("time_stamps", signing_roots_at=str(tmp_path / "no")) == "signing.time_untrusted"
    authority.down = "/"
    assert reason("remote_signing") == "connections.unavailable"
    assert reason("time_stamps") == "signing.time_away"
