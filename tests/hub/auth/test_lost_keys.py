"""A key that has gone is missed aloud, and a flat battery makes no certificate of long ago."""

import shutil
from datetime import UTC, datetime
from pathlib import Path

import pytest

from hub.auth import certificates, hashers
from hub.auth.keys import FILE, VARIABLE, BadKey, load_key
from nghitruong.cli import load_settings
from nghitruong.cli.serve import check_data_folder, first_link, open_application
from tests.hub.auth.certificates_helpers import COUNCIL, HOSTS, NOW, server, trusted


def test_an_authority_that_tablets_trust_is_not_replaced_for_want_of_its_key(
    tmp_path: Path,
) -> None:
    server(tmp_path)
    installed = (tmp_path / "authority.pem").read_text()
    (tmp_path / "authority.key").unlink()
    with pytest.raises(BadKey):
        server(tmp_path)
    assert (tmp_path / "authority.pem").read_text() == installed


def test_a_missing_key_of_the_doors_is_told(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    chosen = load_settings(tmp_path)
    check_data_folder(chosen)
    load_key(chosen.keys_dir)
    server(chosen.keys_dir)
    check_data_folder(chosen)
    assert FILE not in capsys.readouterr().err
    (chosen.keys_dir / FILE).unlink()
    check_data_folder(chosen)
    assert FILE in capsys.readouterr().err


def test_in_1970_the_first_certificate_goes_by_the_record(tmp_path: Path) -> None:
    never = datetime(1970, 1, 1, tzinfo=UTC)
    issuer = certificates.ensure_authority(tmp_path, COUNCIL, NOW)
    pair = certificates.ensure_server_from(issuer, tmp_path, HOSTS, never, recorded=NOW)
    assert trusted(pair, issuer.certificate.read_text())


def test_a_record_restored_without_its_keys_folder_is_told(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    chosen = load_settings(tmp_path)
    house = open_application(chosen)
    first_link(house)
    house.close()
    assert FILE not in capsys.readouterr().err
    shutil.rmtree(chosen.keys_dir)
    open_application(chosen).close()
    assert capsys.readouterr().err.count(FILE) == 1


def test_putting_the_old_key_back_keeps_what_the_new_one_stored(tmp_path: Path) -> None:
    old, new = load_key(tmp_path / "safe"), load_key(tmp_path / "keys")
    shutil.copy(tmp_path / "safe" / FILE, tmp_path / "keys")
    both = load_key(tmp_path / "keys")
    assert [both.unseal(key.seal(b"phone")) for key in (old, new)] == [b"phone"] * 2
    assert old.can_unseal(both.seal(b"later"))
    stored = hashers.hash_pin(new, "A1", "123456")
    assert hashers.verify_pin(both, "A1", stored, "123456")
    assert not hashers.verify_pin(both, "A1", stored, "123457")


def test_a_deleted_key_comes_back_from_its_spare(tmp_path: Path) -> None:
    before = load_key(tmp_path)
    (tmp_path / FILE).unlink()
    assert before.can_unseal(load_key(tmp_path).seal(b"later"))


@pytest.mark.slow
def test_a_key_that_the_record_was_served_with_is_missed(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def start(*secrets: str) -> str:
        monkeypatch.setenv(VARIABLE, ",".join(secrets))
        open_application(load_settings(tmp_path)).close()
        return capsys.readouterr().err

    old, new = "aa" * 32, "bb" * 32
    assert start(old) == ""
    assert load_key(tmp_path).fingerprint in start(new)
    assert load_key(tmp_path).fingerprint in start(old)
    assert start(old, new) == ""
