"""Packages travel through a real folder, and over HTTP through the simulator."""

import os
import socket
from http.server import BaseHTTPRequestHandler
from io import BytesIO
from socketserver import TCPServer
from threading import Thread

import pytest
from msgspec.structs import replace

from hub.settings import BadSettings, Settings, load
from office.papers.exchange.edxml.messages import (
    Business,
    Organ,
    Purpose,
)
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.ends.axis import AxisEnd
from office.papers.exchange.ends.factory import open_end
from office.papers.exchange.ends.folder import FolderEnd
from office.papers.exchange.ends.port import Agency, Away, Rejected
from office.papers.exchange.simulator.bodies import PLAYED, SECOND_COUNCIL
from office.papers.exchange.simulator.faults import Faults, set_faults
from office.papers.exchange.simulator.server import running
from tests.office.papers.exchange.edxml.samples import (
    DOCUMENT,
    STATUS,
    XML,
    refusal,
    varied,
)
from tests.office.papers.exchange.ends.helpers import A, B, send, taken
from tests.support.pace import PATIENCE


@pytest.fixture
def axis(tmp_path):
    with running(tmp_path, token="word") as simulator:
        ends = [AxisEnd(simulator.url, organ, "word") for organ in (A, B)]
        ends[1].register(Agency(code=B, name="Ủy ban"))
        yield ends


@pytest.fixture(params=["folder", "axis"])
def pair(request, tmp_path):
    way = {"exchange_folder": str(tmp_path)}
    if request.param == "axis":
        way = {"exchange_url": request.getfixturevalue("axis")[0].url, "exchange_token": "word"}
    return [open_end(load(tmp_path, {}, exchange_organ_id=one, **way)) for one in (A, B)]


def test_no_end_by_default_and_none_by_halves(tmp_path):
    assert open_end(Settings()) is None
    with pytest.raises(BadSettings, match="exchange_organ_id"):
        load(tmp_path, {}, exchange_folder="x")
    with pytest.raises(BadSettings, match="only one"):
        load(tmp_path, {}, exchange_folder="x", exchange_url="https://axis.example")


def test_documents_go_in_order_and_a_status_comes_back(pair):
    ours, theirs = pair
    for number in "312":
        send(ours, number=number)
    assert taken(theirs) == [replace(DOCUMENT, number=one) for one in "312"]
    send(theirs, STATUS)
    assert (taken(ours), taken(theirs)) == ([STATUS], [])
    assert {A, B} <= {one.code for one in ours.agencies()}


def test_a_package_waits_until_its_own_recipient_settles_it(pair):
    ours, theirs = pair
    ours.send(BytesIO(XML), "edoc")
    (key,) = theirs.waiting()
    refusal(ours.fetch, key, BytesIO(), expect=Rejected)
    ours.settle(key)
    theirs.settle(key, "processing")
    theirs.fetch(key, raw := BytesIO())
    assert (raw.getvalue(), theirs.waiting()) == (XML, [key])
    theirs.limit = 100
    assert refusal(theirs.fetch, key, BytesIO(), expect=Rejected)[0] == "too_large"
    for _ in range(2):
        theirs.settle(key, "fail")
    assert not theirs.waiting()


def test_what_cannot_be_delivered_is_rejected(pair):
    for xml in (b"junk", varied(A, "H1"), varied(B, "../X"), varied("Về kết", "(Mật)")):
        refusal(pair[0].send, BytesIO(xml), "edoc", expect=Rejected)
    assert not pair[1].waiting()


def test_a_folder_that_is_not_mounted_is_away(tmp_path):
    end = FolderEnd(tmp_path / "share", A)
    assert refusal(send, end, expect=Away) == refusal(end.waiting, expect=Away)
    assert not end.root.exists()


def test_a_file_that_is_still_being_copied_is_not_lost(tmp_path):
    end, file = FolderEnd(tmp_path, B), tmp_path / B / "Văn bản.XML"
    assert not end.waiting()
    file.write_bytes(XML[:900])
    assert not end.waiting()
    os.utime(file, (0, 0))
    (stalled,) = end.waiting()
    file.write_bytes(XML)
    end.settle(stalled)
    assert taken(end) == [DOCUMENT]


def test_trays_and_packages_have_the_rights_of_the_folder(tmp_path):
    tmp_path.chmod(0o770)
    file = tmp_path / B / send(FolderEnd(tmp_path, A))
    assert [one.stat().st_mode & 0o777 for one in (file.parent, file)] == [0o770, 0o660]


def test_a_folder_may_name_its_bodies(tmp_path):
    end, file = FolderEnd(tmp_path, A), tmp_path / "agencies.json"
    file.write_text('[{"code": "H1", "name": "Sở"}]', "utf-8-sig")
    assert end.agencies() == [Agency(code="H1", name="Sở")]
    for wrong in (b'{"code" "H2"}', b'{"name": "x"}', b'{"code": "\xff"}'):
        file.write_bytes(b'[\n{"code": "H1"},\n%b\n]' % wrong)
        assert refusal(end.agencies, expect=Rejected) == ("bad_directory_line", str(file), 3)


def test_the_simulator_keeps_packages_over_a_restart(tmp_path):
    with running(tmp_path) as first:
        assert not AxisEnd(first.url, B).waiting()
        key = send(AxisEnd(first.url, A))
    with running(tmp_path) as second:
        assert taken(AxisEnd(second.url, B)) == [DOCUMENT]
        assert [(one.id, one.status) for one in AxisEnd(second.url, A).sent()] == [(key, "done")]


def test_the_simulator_has_faults(axis, tmp_path):
    ours, theirs = axis
    set_faults(tmp_path, Faults(away=True))
    assert refusal(send, ours, expect=Away) == ("failing", 503)
    set_faults(tmp_path, Faults(lose_answers=True))
    assert refusal(send, ours, number="1", expect=Away) == ("cut_off", ours.url)
    set_faults(tmp_path, Faults(duplicate=True, reorder=True))
    send(ours, number="2")
    assert [one.number for one in taken(theirs)] == ["2", "2", "1"]


def test_a_wrong_token_is_named_even_amid_a_large_package(axis):
    stranger = AxisEnd(axis[0].url, A, "other")
    assert refusal(stranger.send, BytesIO(bytes(20 << 20)), "edoc", expect=Away) == ("not_let_in",)


def test_a_body_keeps_only_its_own_units(axis):
    ours, theirs = axis
    ours.register(unit := Agency(code="H1.1", pcode=A, name="Ban", mail="ban@hdnd.example"))
    assert ours.units() == [Agency(code=A), unit]
    refusal(theirs.unregister, unit.code, expect=Rejected)
    ours.unregister(unit.code)
    assert unit.code in refusal(send, ours, to=(Organ(B), Organ(unit.code)), expect=Rejected)[1]
    assert not theirs.waiting()


@pytest.mark.slow
def test_the_second_council_answers_with_statuses_and_a_letter(axis):
    send(axis[0], to=(SECOND_COUNCIL,), answers=())
    *steps, reply, last = taken(axis[0])
    assert [one.code for one in (*steps, last)] == ["01", "03", "04", "05", "06"]
    assert (reply.sender, reply.answers) == (SECOND_COUNCIL, (DOCUMENT.cited,))
    assert reply.attachments[0].content.startswith(b"%PDF")


def test_played_bodies_refuse_and_decide_on_recalls(axis):
    ours = axis[0]
    send(ours, to=PLAYED[1:2], attachments=())
    send(ours, STATUS, sender=DOCUMENT.sender, to=PLAYED[:2], code=StatusCode.RECALL_ASKED)
    send(ours, to=PLAYED[1:2], id="x", business=Business(purpose=Purpose.REVOKE, about=DOCUMENT.id))
    told = taken(ours)
    assert [one.code for one in told] == ["01", "02", "16", "15", "15"]
    assert {one.about.id for one in told} == {DOCUMENT.id}


def test_a_package_damaged_on_the_way_is_not_taken(axis, tmp_path):
    key = send(axis[0])
    next((tmp_path / "packages").iterdir()).write_bytes(XML[:99])
    assert refusal(axis[1].fetch, key, BytesIO(), expect=Away) == ("garbled",)


def test_a_silent_axis_is_given_up():
    with socket.create_server(("127.0.0.1", 0)) as silent:
        end = AxisEnd(f"http://127.0.0.1:{silent.getsockname()[1]}", A, timeout=0.05)
        assert refusal(end.waiting, expect=Away) == ("silent", end.url)


def test_a_wrong_address_is_named_with_its_cause_and_without_secrets(axis):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}/vxp"
        assert refusal(AxisEnd(f"{url}?key=k", A).probe, expect=Away) == ("port_closed", url)
        with_password = AxisEnd(url.replace("//", "//me:word@"), A)
        assert refusal(with_password.probe, expect=Away) == ("bad_address", url)
        cut_short = AxisEnd(url.replace("//", "//me:word#1@"), A)
        assert refusal(cut_short.probe, expect=Away) == ("bad_address", "…")
        url = f"http://127.0.0.1:{closed.getsockname()[1] + 65536}"
        assert refusal(AxisEnd(url, A).probe, expect=Away) == ("bad_address", url)
    url = axis[0].url.replace("http:", "https:")
    assert refusal(AxisEnd(url, A, timeout=PATIENCE).probe, expect=Away) == ("no_tls", url)


@pytest.mark.parametrize(
    ("status", "reason"), [(200, "garbled"), (307, "failing"), (404, "wrong_path")]
)
def test_a_proxys_page_is_no_receipt(status, reason):
    class Proxy(BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.wfile.write(b"HTTP/1.0 %d X\r\nLocation: /in\r\n\r\n<html>" % status)

    with TCPServer(("127.0.0.1", 0), Proxy) as proxy:
        Thread(target=proxy.handle_request, daemon=True).start()
        end = AxisEnd(f"http://127.0.0.1:{proxy.server_address[1]}", A)
        assert refusal(send, end, expect=Away)[0] == reason
