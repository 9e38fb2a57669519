"""Suspending, upgrading and moving councils, with real processes."""

import shlex
import sys
from contextlib import closing
from io import BytesIO

import pytest
from msgspec.structs import replace

from hub import settings
from hub.auth import accounts, recovery, restores
from hub.catalogue import text
from nghitruong.__main__ import main
from office.papers.exchange.edxml.messages import Organ
from office.papers.exchange.edxml.writer import serialize_message
from office.papers.exchange.ends.port import Away, Rejected
from tests.nghitruong.province.helpers import assert_restored, end_of, events_in, with_session
from tests.office.papers.exchange.edxml.samples import DOCUMENT
from tests.support.failures import expects_error

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(600)]

# The same program under another version. For one council, its migration empties the journal.
RELEASE = """#!/bin/sh
case "$*" in *prepare*/tan-phu/data)
    for data; do :; done
    {python} -c 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).execute("DROP TABLE event")' \\
        "$data/live.sqlite3"
    exit 1
esac
exec {python} "$@"
"""


def install_release(folder, version):
    (folder / f"lib/python3/site-packages/nghitruong-{version}.dist-info").mkdir(parents=True)
    (folder / "bin").mkdir()
    (folder / "bin/python").write_text(RELEASE.format(python=shlex.quote(sys.executable)))
    (folder / "bin/python").chmod(0o700)


@expects_error("tan-phu: upgrade failed")
def test_one_failed_upgrade_is_rolled_back_and_stops_no_other(provinces, tmp_path):
    install_release(tmp_path / "releases/new", "99.0.0")
    with provinces(releases_at=str(tmp_path / "releases")) as province:
        own, commune = province.prepare(["Tân Phú"])
        cookies = with_session(province, commune)
        events = events_in(commune.data)
        [refusal] = province.start().act("upgrade")
        assert refusal.startswith("The upgrade of xã Tân Phú failed")
        failed, upgraded = province.status("tan-phu"), province.status(own.record.name)
        assert (failed.version, upgraded.version) == (commune.record.version, "99.0.0")
        assert failed.backed_up_at > 0
        assert upgraded.backed_up_at > 0
        assert events_in(commune.data) == events
        assert_restored(province, commune, cookies)
        older = province.act("upgrade", own.record.name, release=commune.record.version)
        assert "cannot go back" in older[0]


def test_a_council_moves_to_its_own_pc_and_back_with_all_it_has(provinces, tmp_path, monkeypatch):
    stick, pc = tmp_path / "stick", tmp_path / "pc"
    with provinces() as province:
        _, commune = province.prepare(["Tân Phú"])
        cookies = with_session(province, commune)
        events = events_in(commune.data)
        (commune.data / "recordings/1").mkdir(parents=True)
        (commune.data / "recordings/1/voice.ogg").write_bytes(b"a speech")
        province.start()
        assert "recovery sheet" in province.act("move_out", "tan-phu", folder=str(stick))[0]
        code = recovery.create_code(commune.data / "keys")
        recovery.mark_printed(commune.data / "keys")
        unmounted = tmp_path / "usb/tan-phu"
        assert "There is no folder" in province.act("move_out", "tan-phu", folder=str(unmounted))[0]
        assert province.act("move_out", "Xã Tân Phú", folder=str(stick)) == []
        assert str(stick) in province.client.status().notices[0]
        assert "moved to its own server" in province.http("tan-phu").get("/").text

        monkeypatch.setattr("nghitruong.cli.verify.getpass", lambda _: code)
        monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
        assert main(["restore", str(stick), "--keys", "--data", str(pc)]) == 0
        assert events_in(pc) == events
        assert (pc / "recordings/1/voice.ogg").read_bytes() == b"a speech"
        token = settings.load(pc, {}).exchange_token
        check_exchange(province, commune.record.organ_id, token)

        (pc / "recordings/1/later.ogg").write_bytes(b"another")
        back = tmp_path / "back"
        assert main(["backup", str(back), "--make-folder", "--move", "--data", str(pc)]) == 0
        wrong = province.act("move_in", "tan-phu", folder=str(back), code=province.code)
        assert wrong == [text("en", "doors.recovery_other_sheet")]
        assert province.act("move_in", "tan-phu", folder=str(back), code=code) == []
        assert (commune.data / "recordings/1/later.ogg").read_bytes() == b"another"
        assert_restored(province, commune, cookies)
        with pytest.raises(Away, match="not_let_in"):
            end_of(province, commune.record.organ_id, token).waiting()


def package_from(sender, recipient):
    parties = {"sender": Organ(sender, "HĐND"), "to": (Organ(recipient, "HĐND"),)}
    return serialize_message(replace(DOCUMENT, **parties))


def check_exchange(province, organ_id, token):
    """From its PC, it reaches its own tray and no other."""
    end = end_of(province, organ_id, token)
    assert [agency.code for agency in end.agencies()] == ["H99.01", organ_id]
    package = package_from(organ_id, organ_id)
    end.send(BytesIO(package), "edoc")
    [key] = end.waiting()
    end.fetch(key, fetched := BytesIO())
    assert fetched.getvalue() == package
    end.settle(key)
    assert end.waiting() == []
    with pytest.raises(Rejected):
        end.send(BytesIO(package_from("H99.01", organ_id)), "edoc")
    with pytest.raises(Away, match="not_let_in"):
        end_of(province, "H99.01", token).waiting()


def test_the_provinces_code_restores_a_council_from_its_hourly_backup(provinces):
    with provinces() as province:
        own, commune = province.prepare(["Tân Phú"])
        cookies = with_session(province, commune)
        key = (commune.data / "keys/installation.key").read_bytes()
        province.start()
        assert province.act("backup") == []
        assert province.act("suspend", "tan-phu") == []
        assert "is suspended" in province.http("hop-tan-phu", cookies).get("/office").text
        with closing(province.record_of(commune)) as record:
            accounts.set_closed(record.doors, "A5", True, restores.HUB, record.clock.now())

        def restore(folder, **values):
            values |= {"folder": str(folder), "code": province.code}
            return province.act("move_in", "tan-phu", **values)

        assert "There is no copy" in restore(commune.data.parent / "nothing", replace=True)[0]
        assert "would lack all later work" in restore(commune.backups)[0]
        assert "belongs to Hội đồng nhân dân tỉnh" in restore(own.backups, replace=True)[0]
        assert province.status("tan-phu").state == "suspended"
        assert list(commune.data.parent.glob("data*")) == [commune.data]
        assert restore(commune.backups, replace=True) == []
        assert "data-before-" in province.client.status().notices[0]
        assert (commune.data / "keys/installation.key").read_bytes() == key
        assert accounts.find(province.record_of(commune).doors, "A5").closed
        assert_restored(province, commune, cookies)


def test_a_mistyped_commune_is_pointed_out_and_removed_unless_it_is_set_up(provinces):
    with provinces() as province:
        own, commune = province.prepare(["Tân Phú"])
        with_session(province, commune)  # the server has not heard of that yet
        assert province.start().act("add", lines="Xã Tân Phù") == []
        assert "beside xã Tân Phú" in province.client.status().notices[0]
        for name in (own.record.name, "tan-phu"):
            assert "cannot be removed" in province.act("remove", name)[0]
        assert province.http("hop-tan-phu").get("/healthz").status_code == 200
        mistyped = province.status("xa-tan-phu")
        assert province.act("remove", "Xã Tân Phù") == []
        assert not (province.settings.councils_dir / "xa-tan-phu").exists()
        assert "no council at this address" in province.http("xa-tan-phu").get("/").text
        assert "Tân Phù" not in (province.settings.exchange_dir / "agencies.json").read_text()
        assert province.act("add", lines="Xã Tân Phù") == []
        assert province.status("xa-tan-phu").organ_id != mistyped.organ_id
