"""The simulator speaks the real protocols strictly. No request here is made by our own clients."""

import hmac
import json
import socket
import ssl
from base64 import b64decode
from hashlib import sha256

import httpx
import pytest
from msgspec.structs import replace

from office.papers.exchange.edxml.messages import Organ
from office.papers.exchange.edxml.reader import read
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.simulator.faults import Faults, set_faults
from office.papers.exchange.simulator.server import running
from tests.office.papers.exchange.edxml.samples import (
    DOCUMENT,
    STATUS,
    STATUS_XML,
    XML,
    varied,
    whole,
)
from tests.support.pace import PATIENCE

A = DOCUMENT.sender.id
B = DOCUMENT.to[0].id
DOCUMENTS = {"servicetype": "eDoc", "messagetype": "edoc"}
STATUSES = {"servicetype": "eDoc", "messagetype": "status"}
BYTES = {"Content-Type": "application/octet-stream"}
NO_AUTHORITIES = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # loading them is slow


@pytest.fixture
def axis(tmp_path):
    with running(tmp_path, bodies=1200) as simulator:
        assert not received(simulator, A) + received(simulator, B)
        yield simulator


def post(url, timeout=PATIENCE, **more):
    return httpx.post(url, verify=NO_AUTHORITIES, trust_env=False, timeout=timeout, **more)


def signed(organ, parameters, secret="example-secret"):
    values = {
        "systemid": f"system.{organ}",
        "timestamp": "08122026T163000+0123",
        "Content-Type": "application/json",
        **parameters,
    }
    headers = {f"XroadVnpt-{name}": value for name, value in values.items()}
    covered = json.dumps(headers, separators=(",", ":"))
    return {
        **headers,
        "Content-Type": values["Content-Type"],
        "XroadVnpt-sign-header": covered,
        "XroadVnpt-sign-header-key": ";".join(values),
        "XroadVnpt-hash-header": hmac.new(secret.encode(), covered.encode(), sha256).hexdigest(),
        "XroadVnpt-version": "3.0.201608",
        "User-Agent": "JAVASDKAgent/1.0.0 XRoad/VPCP",
    }


def call(axis, organ, operation, body=b"", **parameters):
    return post(f"{axis.vdxp_url}/{operation}", headers=signed(organ, parameters), content=body)


def send(axis, organ, package, end=b"\r\n", **changes):
    digest = "".join(f"{byte:x}" for byte in sha256(package).digest())
    parameters = {**DOCUMENTS, **BYTES, "from": organ, "hash-file": digest, **changes}
    return call(axis, organ, "sendEdoc", package + end, **parameters)


def received(axis, organ, kind=DOCUMENTS):
    return call(axis, organ, "getReceivedEdocList", **kind).json()["data"]


def fetch(axis, organ, entry):
    return b64decode(call(axis, organ, "getEdoc", b"{}", docId=entry["docId"]).json()["data"])


def reason(response):
    assert response.json()["status"] == "FAIL"
    return response.json()["ErrorDesc"]


def ask_token(axis, scope, secret="example-secret", **fields):
    form = {"grant_type": "client_credentials", "scope": scope, **fields}
    return post(axis.token_url, auth=("example-client", secret), data=form)


def bearer(axis, organ, scope):
    token = ask_token(axis, scope).json()["access_token"]
    return {"Authorization": f"Bearer {token}", "SystemCode": f"system.{organ}", **DOCUMENTS}


def test_a_document_and_its_status_travel_in_separate_lists(axis):
    key = send(axis, A, XML).json()["DocId"]
    (entry,) = received(axis, B)
    assert (entry["from"], entry["to"], fetch(axis, B, entry)) == (A, B, XML)
    assert entry["docId"] in reason(call(axis, A, "getEdoc", b"{}", docId=entry["docId"]))
    call(axis, B, "updateStatus", b"{}", docid=entry["docId"], status="done")
    (sent,) = call(axis, A, "getSentEdocList", docId=key, **DOCUMENTS).json()["data"]
    assert (sent["receiverDocId"], sent["receiveStatus"]) == (entry["docId"], "done")
    send(axis, B, STATUS_XML, **STATUSES)
    assert not received(axis, A) + received(axis, B)
    assert [fetch(axis, A, entry) for entry in received(axis, A, STATUSES)] == [STATUS_XML]


@pytest.mark.slow
def test_every_header_is_checked(axis):
    url = f"{axis.url}/getReceivedEdocList"
    headers = signed(A, {"systemid": "example.system", **DOCUMENTS})
    known = "8b8f897bba84e071ea0b873c713c89e5600954184751e7860b8be55013dd6e7a"
    assert headers["XroadVnpt-hash-header"] == known
    assert post(url, headers=headers).json()["ErrorCode"] == 0
    for name in headers:
        assert reason(post(url, headers={**headers, name: "other"}))
    assert "Chữ ký" in reason(post(url, headers=signed(A, DOCUMENTS, "other")))
    assert "nobody" in reason(call(axis, A, "getAgenciesList", systemid="nobody"))
    assert "timestamp" in reason(call(axis, A, "getAgenciesList", timestamp="2026-12-08T16:30"))
    assert "body" in reason(call(axis, A, "getAgenciesList", b"{}"))
    assert "docid" in reason(call(axis, A, "updateStatus", b"{}", docId="1", status="done"))


@pytest.mark.slow
def test_the_token_protects_all_protocols(tmp_path):
    with running(tmp_path, token="word") as axis:
        assert "Chữ ký" in reason(call(axis, A, "getAgenciesList"))
        assert ask_token(axis, "read:doc").status_code == 401
        assert ask_token(axis, "read:doc", "word").status_code == 200
        twice = ask_token(
            axis, "read:doc", "word", client_id="example-client", client_secret="word"
        )
        assert twice.json()["error"] == "invalid_request"


@pytest.mark.slow
def test_a_package_is_taken_only_as_the_kit_sends_it(axis):
    assert "hash-file" in reason(send(axis, A, b"abc", **{"hash-file": sha256(b"abc").hexdigest()}))
    assert "CR LF" in reason(send(axis, A, XML, end=b""))
    assert "messagetype" in reason(send(axis, A, XML, **STATUSES))
    assert A in reason(send(axis, B, XML, **{"from": A}))
    unnamed = varied(whole("Code"), "", xml=STATUS_XML)
    assert "ResponseFor/Code" in reason(send(axis, B, unnamed, **STATUSES))
    assert not received(axis, B)


@pytest.mark.slow
def test_answers_have_the_form_that_the_kit_needs(axis):
    refused = send(axis, A, b"junk")
    assert (refused.json()["DocId"], refused.content.isascii()) == ("", True)
    assert call(axis, A, "getEdoc", b"{}", docId="1").json()["data"] == ""
    with socket.create_connection(axis.server_address, timeout=PATIENCE) as line:
        line.sendall(b"POST /oauth2/token HTTP/1.1\r\nHost: 127.0.0.1\r\n")
        line.sendall(b"Content-Length: 2\r\nExpect: 100-continue\r\n\r\n")
        assert line.recv(100).startswith(b"HTTP/1.1 100")


@pytest.mark.slow
def test_a_status_is_routed_by_response_for_alone(axis):
    to = f"<edXML:To><edXML:OrganId>{B}</edXML:OrganId></edXML:To>"
    recall = replace(STATUS, sender=DOCUMENT.sender, code=StatusCode.RECALL_ASKED)
    send(axis, A, varied("</edXML:From>", rf"\g<0>{to}", xml=serialize_message(recall)), **STATUSES)
    recall = replace(recall, about=replace(STATUS.about, organ="H99.02"))
    send(axis, A, serialize_message(recall), **STATUSES)
    told = [read(fetch(axis, A, entry)) for entry in received(axis, A, STATUSES)]
    assert [(status.code, status.sender.id) for status in told] == [("13", A), ("15", "H99.02")]
    assert not received(axis, B, STATUSES)


@pytest.mark.slow
def test_a_system_gets_one_copy_for_each_of_its_bodies(axis):
    send(axis, A, serialize_message(replace(DOCUMENT, to=(Organ(B), Organ("S001.199")))))
    both = f"{B}+S001.199"
    first, second = received(axis, both)
    call(axis, both, "updateStatus", b"{}", docid=first["docId"], status="fail")
    assert received(axis, both) == [second]
    assert "S001.200" in reason(send(axis, A, varied(B, "S001.200")))


@pytest.mark.slow
def test_the_directory_names_superiors_by_id_and_the_gateway_pages_it(axis):
    unit = {"id": "", "pcode": A, "code": "H1.1", "name": "Ban", "mail": ""}
    call(axis, A, "registerAgency", json.dumps(unit).encode())
    listed = {entry["code"]: entry for entry in call(axis, A, "getAgenciesList").json()["data"]}
    assert listed["H1.1"]["pid"] == listed[A]["id"] != A
    assert listed["S001.199"]["pid"] == listed["S001"]["id"]
    url = f"{axis.url}/dvlt/1.0.0/getAgenciesList?limit=3&offset=1198"
    page = post(url, headers=bearer(axis, A, "Read:dvlt")).json()["data"]
    assert [entry["code"] for entry in page] == ["S001.198", "S001.199", A]
    assert "H1.1" in reason(call(axis, B, "deleteAgency", b"{}", AgencyCode="H1.1"))
    call(axis, A, "deleteAgency", b"{}", AgencyCode="H1.1")
    set_faults(axis.folder, Faults(variants=True))
    for operation in ("getSynchronizeUnit", "getAgenciesListQD20"):
        codes = {entry["code"] for entry in call(axis, A, operation).json()["data"]}
        assert listed.keys() - codes == {"H1.1"}


@pytest.mark.slow
def test_the_gateway_needs_a_live_token_of_the_right_scope(axis, tmp_path):
    sending = {**bearer(axis, A, "read:docs"), **BYTES, "X-lgsp-requestId": "1"}
    post(f"{axis.url}/guivb/1.0.0/sendEdoc", headers=sending, content=XML)
    url = f"{axis.url}/dhvb/1.0.0/getEdoc"
    assert post(url, headers=sending).status_code == 403
    assert ask_token(axis, "read:doc read:docs").json()["error"] == "invalid_scope"
    reading = {**bearer(axis, B, "read:doc"), "docId": received(axis, B)[0]["docId"]}
    assert post(url, headers=reading).json()["data"] == XML.decode()
    set_faults(tmp_path, Faults(expire_tokens=True, variants=True))
    assert b64decode(post(url, headers=reading).json()["data"]) == XML
    assert post(url, headers=reading).status_code == 401
    axis.gateway.token_seconds = 0
    assert post(url, headers=bearer(axis, B, "read:doc")).status_code == 401


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "status", "start", "taken"),
    [
        ("proxy_page", 502, b"<", 0),
        ("proxy_page_200", 200, b"<", 0),
        ("refuse", 200, b"{", 0),
        ("empty_answers", 200, b"", 1),
        ("duplicate", 200, b"{", 2),
    ],
)
def test_a_fault_changes_the_answer_of_one_operation(axis, fault, status, start, taken):
    set_faults(axis.folder, Faults(only="sendEdoc", **{fault: True}))
    answer = send(axis, A, XML)
    assert (answer.status_code, answer.content[:1]) == (status, start)
    assert len(received(axis, B)) == taken


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["cut_answers", "lose_answers"])
def test_a_package_whose_answer_was_lost_is_a_repeat(axis, fault):
    set_faults(axis.folder, Faults(**{fault: True}))
    with pytest.raises(httpx.RemoteProtocolError):
        send(axis, A, XML)
    set_faults(axis.folder, Faults(refuse_repeats=True))
    assert "đã được gửi" in reason(send(axis, A, XML))


@pytest.mark.slow
def test_the_axis_repeats_itself_loses_a_file_and_falls_silent(axis):
    send(axis, A, XML)
    key = received(axis, B)[0]["docId"]
    call(axis, B, "updateStatus", b"{}", docid=key, status="done")
    set_faults(axis.folder, Faults(repeat=True, variants=True, broken=(key,)))
    assert received(axis, B) == [{"docId": key}]
    answer = call(axis, B, "getEdoc", b"{}", docId=key)
    assert (answer.status_code, answer.json()["ErrorCode"]) == (500, "-1")
    set_faults(axis.folder, Faults(silent=True))
    with pytest.raises(httpx.ReadTimeout):
        post(axis.token_url, timeout=httpx.Timeout(10, read=0.2))
