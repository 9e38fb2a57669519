"""The clients of real axes: their requests as a server sees them, and every form of answer."""

import json
import re
import socket
from base64 import b64encode, encodebytes, urlsafe_b64encode
from collections import deque
from contextlib import closing
from datetime import datetime
from http.server import BaseHTTPRequestHandler
from io import BytesIO
from socketserver import TCPServer
from threading import Thread
from types import SimpleNamespace
from urllib.parse import parse_qsl

import pytest
from msgspec.structs import replace

from hub.settings import BadSettings, Settings, load
from nghitruong.__main__ import main
from office.kit.connections.tables import connection_status
from office.papers.exchange.ends import edoc, oauth, transport
from office.papers.exchange.ends.connection import CONNECTION
from office.papers.exchange.ends.edoc import Transfer
from office.papers.exchange.ends.factory import open_end
from office.papers.exchange.ends.port import Agency, Away, Refused, Rejected, Unanswered
from office.papers.exchange.ends.vdxp import format_timestamp, signed_headers
from office.papers.exchange.simulator import gateway, wire
from office.papers.exchange.simulator.server import running
from tests.office.administration.admin.settings_helpers import administrator, effective, rows
from tests.office.papers.exchange.councils import Council
from tests.office.papers.exchange.edxml.samples import DOCUMENT, STATUS, XML
from tests.office.papers.exchange.ends.helpers import A, B, send, taken

SECRET = "example-secret"
OK = {"status": "OK", "ErrorCode": 0, "ErrorDesc": "Success"}
FAIL = {"status": "FAIL", "ErrorCode": "-7", "ErrorDesc": "Sai chữ ký"}
WHY = "Sai chữ ký (ErrorCode -7)"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        request = SimpleNamespace(path=self.path, headers=dict(self.headers), body=body)
        self.server.requests.append(request)
        answer = self.server.answers.popleft()
        status, content = answer if isinstance(answer, tuple) else (200, answer)
        if not isinstance(content, bytes):
            content = json.dumps(content).encode()
        length = len(content) + self.server.missing_bytes
        self.wfile.write(
            b"HTTP/1.0 %d X\r\nContent-Length: %d\r\n\r\n%b" % (status, length, content)
        )


class ScriptedAxis(TCPServer):
    missing_bytes = 0

    def settings(self, protocol, **changes):
        url = f"http://127.0.0.1:{self.server_address[1]}"
        return {
            "exchange_protocol": protocol,
            "exchange_organ_id": "H1",
            "exchange_url": f" {url}/base/ ",
            "exchange_token_url": f"{url}/oauth2/token/",
            "exchange_system_id": " example.system ",
            "exchange_secret": f"{SECRET} ",
            **changes,
        }

    def end(self, *answers, protocol="vdxp", **changes):
        self.answers = deque(answers)
        self.requests = []
        return open_end(Settings(**self.settings(protocol, **changes)))


@pytest.fixture
def axis():
    oauth._tokens.cache_clear()
    with ScriptedAxis(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        yield server
        server.shutdown()


def data(value, **more):
    return {**OK, "data": value, **more}


def token(value="token-1", seconds=3600):
    return {"access_token": value, "expires_in": seconds}


def failure(function, *arguments):
    with pytest.raises((Away, Rejected)) as caught:
        function(*arguments)
    return caught.type, caught.value.values.get("why", caught.value.reason)


def test_the_signature_matches_the_test_vector():
    at = int(datetime.fromisoformat("2026-12-08T16:30:00+07:00").timestamp()) * 10**6 + 123_456
    parameters = {
        "systemid": "example.system",
        "timestamp": format_timestamp(at),
        "Content-Type": "application/json",
        "servicetype": "eDoc",
        "messagetype": "edoc",
    }
    headers = signed_headers(parameters, SECRET)
    assert headers["XroadVnpt-timestamp"] == "08122026T163000+0123"
    assert headers["XroadVnpt-hash-header"] == (
        "8b8f897bba84e071ea0b873c713c89e5600954184751e7860b8be55013dd6e7a"
    )


def test_each_operation_has_the_kits_parameters_and_body(axis):
    sent = data([{"toCode": "H2", "sendStatus": 1}])
    end = axis.end(OK | {"DocId": "d1"}, OK, OK, data("YWJj"), OK, sent, OK, OK, OK)
    assert end.send(BytesIO(b"abc"), "status") == "d1"
    end.waiting()
    end.fetch("d2", BytesIO())
    end.settle("d2")
    assert end.sent("d1") == [Transfer("H2", "1", "")]
    end.agencies()
    end.units()
    end.unregister("H1.1")
    seen = []
    for request in axis.requests:
        names = request.headers["XroadVnpt-sign-header-key"].split(";")
        parameters = {name: request.headers[f"XroadVnpt-{name}"] for name in names}
        assert signed_headers(parameters, SECRET).items() <= request.headers.items()
        assert parameters.pop("systemid") == "example.system"
        assert re.fullmatch(r"\d{8}T\d{6}\+0\d{3}", parameters.pop("timestamp"))
        assert parameters.pop("Content-Type").endswith("json" if seen else "octet-stream")
        seen.append((request.path, parameters, request.body))
    documents = {"servicetype": "eDoc", "messagetype": "edoc"}
    statuses = {"servicetype": "eDoc", "messagetype": "status"}
    digest = "ba7816bf8f1cfea414140de5dae2223b0361a396177a9cb410ff61f2015ad"
    assert seen == [
        ("/base/sendEdoc", statuses | {"from": "H1", "hash-file": digest}, b"abc\r\n"),
        ("/base/getReceivedEdocList", documents, b""),
        ("/base/getReceivedEdocList", statuses, b""),
        ("/base/getEdoc", {"docId": "d2"}, b"{}"),
        ("/base/updateStatus", {"docid": "d2", "status": "done"}, b"{}"),
        ("/base/getSentEdocList", documents | {"docId": "d1"}, b""),
        ("/base/getAgenciesList", {}, b""),
        ("/base/getSynchronizeUnit", {}, b""),
        ("/base/deleteAgency", {"AgencyCode": "H1.1"}, b"{}"),
    ]


def test_a_receipt_is_read_in_any_form(axis):
    for answer, receipt in [
        ({"STATUS": "ok", "errorCode": "0", "docId": 7}, "7"),
        ((500, OK | {"DocId": "d"}), "d"),
        (b'\xef\xbb\xbf{"status": "OK", "ErrorCode": null, "DocId": "d"}', "d"),
        (OK, ""),
    ]:
        assert send(axis.end(answer)) == receipt


def test_nothing_else_counts_as_a_receipt(axis):
    for answer, expected in [
        (FAIL, (Refused, WHY)),
        ((500, FAIL), (Refused, WHY)),
        (FAIL | {"status": "OK"}, (Refused, WHY)),
        ({"status": "FAIL", "ErrorCode": 0}, (Refused, "(ErrorCode 0)")),
        (b'{"status": "FAIL", "ErrorDesc": "Sai k\xfd"}', (Refused, "FAIL")),
        (FAIL | {"ErrorDesc": f"Not\n{SECRET}\x1b"}, (Refused, "Not … (ErrorCode -7)")),
        ((401, FAIL), (Away, WHY)),
        ((413, b"<html>"), (Rejected, "HTTP 413")),
        ((403, {"fault": {"message": "No scope"}}), (Away, "No scope (HTTP 403)")),
        ((502, b"<html>"), (Unanswered, "ends.failing")),
        ((307, b""), (Away, "ends.failing")),
        *(
            (junk, (Unanswered, "ends.not_an_answer"))
            for junk in (b"<html>", b"", {}, [], b'{"sta')
        ),
    ]:
        assert failure(send, axis.end(answer)) == expected, answer


def test_the_list_has_only_our_unsettled_packages(axis):
    ours = [None, "", " h1", "H2,H1", ["H2", "H1"], '["H1"]', "000.H1"]
    entries = [{"docId": number, "to": to} for number, to in enumerate(ours)]
    entries += [None, {}, {"docId": "a\nb"}, {"docId": "0"}, {"docId": "x", "to": "H1.2"}]
    entries += [{"docId": state, "status": state} for state in ("DONE", "fail", "PROCESSING")]
    end = axis.end(data(entries), OK | {"Data": [{"DocId": "s"}]})
    assert end.waiting(["000.H1"]) == [*"0123456", "PROCESSING", "s"]


def test_an_empty_list_is_told_from_an_outage(axis):
    for empty in (b"", b"\r\n", (204, b""), data(None), data(""), data([])):
        assert axis.end(empty, empty).waiting() == []
    for outage in ((503, b""), data("busy"), FAIL):
        assert failure(axis.end(outage, OK).waiting)[0] is Away
    assert failure(axis.end(b"<html>", OK).waiting)[0] is Unanswered
    axis.missing_bytes = 9
    assert failure(axis.end(b"").waiting) == (Unanswered, "ends.cut_off")
    with socket.create_server(("127.0.0.1", 0)) as silent:
        end = axis.end()
        end.server = transport.Server(f"http://127.0.0.1:{silent.getsockname()[1]}", 0.01)
        assert failure(end.waiting) == (Unanswered, "ends.silent")


def test_a_package_comes_as_xml_or_in_any_base64(axis, monkeypatch):
    package = XML * 99 + b" "  # several chunks, and padded
    forms = (b64encode(package), encodebytes(package), urlsafe_b64encode(package).rstrip(b"="))
    for form in (package, *forms):
        axis.end(data(form.decode())).fetch("d", target := BytesIO())
        assert target.getvalue() == package
    for wrong in (None, " ", "not base64!", {}):
        assert failure(axis.end(data(wrong)).fetch, "d", BytesIO()) == (Refused, "ends.garbled")
    monkeypatch.setattr(edoc, "LONGEST_ANSWER", 100)
    for size in (101, 300):
        end = axis.end(data("<" * size))
        end.limit = 100
        assert failure(end.fetch, "d", BytesIO()) == (Rejected, "edxml.too_large")


def test_superiors_are_found_by_id(axis):
    entries = [
        {"id": "2", "pid": 1, "code": "H1.1", "name": "Ban", "oldCode": "000.H1", "mail": None},
        {"id": "1", "code": "H1", "deleted": False},
        {"code": "H2", "pid": "9"},
        {"code": "H3", "deleted": True},
        {"name": "No code"},
    ]
    unit = Agency(code="H1.1", name="Ban", pcode="H1", former_code="000.H1")
    assert axis.end(data(entries)).agencies() == [unit, Agency(code="H1"), Agency(code="H2")]


def test_a_gateway_gets_its_own_paths_and_a_token_for_each_scope(axis):
    end = axis.end(
        *(token(), OK, token("token-2"), OK),
        protocol="gateway",
        exchange_client_id="app",
        exchange_username="user",
        exchange_password="a&b",
        exchange_paths=" sendEdoc = vb/gui/ ,",
        exchange_scopes="sendEdoc=write docs",
    )
    end.send(BytesIO(b"abc"), "edoc")
    end.settle("d")
    first, sending, second, settling = axis.requests
    assert first.path == "/oauth2/token"
    assert first.headers["Authorization"] == "Basic YXBwOmV4YW1wbGUtc2VjcmV0"
    assert dict(parse_qsl(first.body.decode())) == {
        "grant_type": "client_credentials",
        "scope": "write docs",
        "username": "user",
        "password": "a&b",
    }
    assert (sending.path, sending.body) == ("/base/vb/gui", b"abc")
    assert b"scope=read%3Adocs" in second.body
    assert settling.path == "/base/guivb/1.0.0/updateStatus"
    expected = {"Authorization": "Bearer token-2", "SystemCode": "example.system", "docid": "d"}
    assert expected.items() <= settling.headers.items()


def test_a_token_is_kept_until_a_minute_before_its_end(axis, monkeypatch):
    for now, answers in [(0, [token(seconds="100"), OK]), (39, [OK]), (40, [token(), OK])]:
        monkeypatch.setattr(oauth, "monotonic", lambda now=now: now)
        axis.end(*answers, protocol="gateway").settle("d")
        assert not axis.answers


def test_a_refused_token_is_renewed_once(axis):
    send(axis.end(token(), (401, b""), token("token-2"), OK, protocol="gateway"))
    assert axis.requests[3].body == axis.requests[1].body
    assert axis.requests[3].headers["Authorization"] == "Bearer token-2"
    end = axis.end((401, b""), token(), (401, {"message": "Bad token-1"}), protocol="gateway")
    assert failure(send, end) == (Away, "Bad … (HTTP 401)")
    for answer, why in [
        ((400, {"error": "invalid_scope"}), "invalid_scope (HTTP 400)"),
        (b"<html>", "(HTTP 200)"),
    ]:
        assert failure(axis.end(answer, protocol="gateway").waiting) == (Away, why)


def test_a_gateways_directory_is_read_to_its_end(axis):
    first = [{"code": "H1"}, {"code": "H2"}]
    end = axis.end(token(), data(first), data([{"code": "H3"}]), data([]), protocol="gateway")
    assert [agency.code for agency in end.agencies()] == ["H1", "H2", "H3"]
    assert [request.path.partition("&offset=")[2] for request in axis.requests[1:]] == [*"023"]
    assert len(axis.end(data(first), data(first), protocol="gateway").agencies()) == 2
    repeating = axis.end(data(first, total=3), data(first, total=3), protocol="gateway")
    assert failure(repeating.agencies) == (Away, "ends.garbled")


def test_settings_are_checked(tmp_path):
    for name in ("exchange_url", "exchange_token_url"):
        plain = {"exchange_organ_id": "H1", name: "http://127.0.0.1.example:8080"}
        with pytest.raises(BadSettings, match="exchange_allow_http"):
            load(tmp_path, {}, **plain)
        load(tmp_path, {}, **plain, exchange_allow_http=True)
    for name in ("exchange_paths", "exchange_scopes"):
        load(tmp_path, {}, **{name: " sendEdoc = /a/1.0, getEdoc=b, "})
        with pytest.raises(BadSettings, match="the operations are"):
            load(tmp_path, {}, **{name: "send=/a"})
    with pytest.raises(BadSettings) as caught:
        load(tmp_path, {}, exchange_secret=987654, exchange_password=987654)
    assert "987654" not in str(caught.value)


def test_nothing_is_sent_without_the_settings_for_it(axis, monkeypatch):
    assert failure(axis.end(exchange_secret="").waiting) == (Away, "ends.settings_missing")
    monkeypatch.setattr(transport, "is_unencrypted", lambda _: True)
    for protocol in ("simple", "vdxp", "gateway"):
        assert failure(axis.end(protocol=protocol).waiting) == (Away, "ends.plain_http")
        assert not axis.requests
    assert axis.end(OK, OK, exchange_allow_http=True).waiting() == []


def test_check_shows_the_axiss_own_words(axis, tmp_path, monkeypatch, capsys):
    for name, value in axis.settings("vdxp", language="en").items():
        monkeypatch.setenv(f"NGHITRUONG_{name.upper()}", value)
    command = ["exchange", "check", "--data", str(tmp_path)]
    axis.end(FAIL, data([{"docId": "d", "to": "H7"}]), OK, data([{"code": "H9", "oldCode": "H1"}]))
    assert main(command) == 2
    assert f"The axis refuses: {WHY}" in capsys.readouterr().err
    assert main(command) == 0
    assert re.search(r"works.*waiting: 0.*\n.*identifiers: H7", capsys.readouterr().out)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["vdxp", "gateway"])
def test_a_document_and_its_status_pass_the_simulator(tmp_path, protocol):
    with running(tmp_path, bodies=2500) as simulator:
        common = Settings(
            exchange_protocol=protocol,
            exchange_url=simulator.url,
            exchange_token_url=simulator.token_url,
            exchange_client_id=gateway.CLIENT_ID,
            exchange_secret=simulator.secret,
        )
        settings = [
            replace(common, exchange_organ_id=organ, exchange_system_id=wire.system_id(organ))
            for organ in (A, B)
        ]
        ours, theirs = map(open_end, settings)
        theirs.register(Agency(code=B, name="Ủy ban"))
        receipt = send(ours)
        assert CONNECTION.test(None, settings[1]) == 1
        simulator.gateway.expire_tokens()
        assert taken(theirs) == [DOCUMENT]
        send(theirs, STATUS)
        assert (taken(ours), taken(theirs)) == ([STATUS], [])
        assert [transfer.to for transfer in ours.sent(receipt)] == [B]
        superiors = {agency.code: agency.pcode for agency in ours.agencies()}
        assert superiors["S002.499"] == "S002"


@pytest.mark.slow
@pytest.mark.both_databases
def test_the_page_stores_plain_http_only_if_it_is_allowed(backoffice):
    path = "/office/admin/connections/exchange"
    admin = administrator(backoffice, path)
    fields = {
        "exchange_organ_id": "H1",
        "exchange_protocol": "vdxp",
        "exchange_url": "http://axis.invalid:8080/XrdAdapter/adapter",
        "exchange_system_id": "example.system",
        "exchange_secret": SECRET,
    }
    assert admin.fill_in(path, **fields).status_code == 400
    admin.follow(admin.fill_in(path, **fields, exchange_allow_http="true"))
    assert effective(backoffice).exchange_secret == SECRET
    assert SECRET not in admin.page + str(rows(backoffice))
    assert admin.fill_in(path, exchange_token_url="https://other.invalid").status_code == 400


@pytest.mark.slow
def test_a_round_records_its_result_for_the_page(axis, tmp_path, office_db):
    with closing(Council(tmp_path, office_db, "H1", **axis.settings("vdxp"))) as council:
        axis.end(FAIL, OK, OK, data([{"code": "H1"}]))
        council.round()
        council.round()
        with office_db.connect() as connection:
            status = connection.execute(connection_status.select()).one()
    assert (status.name, status.error["values"]) == (CONNECTION.name, {"why": WHY})
    assert status.success_at > status.error_at
