"""A key that has gone is missed aloud, and a flat battery makes no certificate of long ago."""

import shutil
from datetime import UTC, datetime
from pathlib import Path

import pytest

from hub.auth import certificates
from hub.auth.keys import FILE, BadKey, load_key
from hub.cli import settings_in
from hub.cli.serve import first_link, look_at, open_house
from tests.hub.auth.test_certificates import COUNCIL, HOSTS, NOW, server, trusted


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
    chosen = settings_in(tmp_path)
    look_at(chosen)
    load_key(chosen.keys_dir)
    server(chosen.keys_dir)
    look_at(chosen)
    assert FILE not in capsys.readouterr().err
    (chosen.keys_dir / FILE).unlink()
    look_at(chosen)
    assert FILE in capsys.readouterr().err


def test_in_1970_the_first_certificate_goes_by_the_record(tmp_path: Path) -> None:
    never = datetime(1970, 1, 1, tzinfo=UTC)
    issuer = certificates.authority(tmp_path, COUNCIL, NOW)
    pair = certificates.server_by(issuer, tmp_path, HOSTS, never, recorded=NOW)
    assert trusted(pair, issuer.certificate.read_text())


def test_a_record_restored_without_its_keys_folder_is_told(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    chosen = settings_in(tmp_path)
    house = open_house(chosen)
    first_link(house)
    house.close()
    assert FILE not in capsys.readouterr().err
    shutil.rmtree(chosen.keys_dir)
    open_house(chosen).close()
    assert capsys.readouterr().err.count(FILE) == 1
