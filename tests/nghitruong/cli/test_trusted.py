"""The certificates of trusted authorities go into a backup and come back."""

import ssl

import pytest

from office.papers.signing.keys.file import trial_key
from tests.nghitruong.cli.typed import asked, done

pytestmark = pytest.mark.slow

ROOT, OTHER = (trial_key(name).chain()[0] for name in ("CA Chuyên dùng", "Khác"))


def trusted(data) -> list[bytes]:
    return [ssl.PEM_cert_to_DER_cert(file.read_text()) for file in data.glob("trusted/ca-*.pem")]


def test_they_come_back_unless_the_operator_has_chosen_others(hub, stick, tmp_path):
    hub.prepare()
    hub.engine.dispose()
    done(asked("backup", "--data", hub.data, stick))
    done(asked("restore", "--data", tmp_path / "without", stick))
    (hub.data / "trusted").mkdir()
    (hub.data / "trusted/root.cer").write_bytes(ROOT)
    (hub.data / "trusted/key.p12").write_bytes(trial_key("Khóa").content)
    for _ in range(2):
        done(asked("backup", "--data", hub.data, stick, "--keep", "1"))
    assert [file.read_text().count("BEGIN") for file in stick.glob("*.trusted")] == [1]
    new, chosen, blocked = (tmp_path / name for name in ("new", "chosen", "blocked"))
    (chosen / "trusted").mkdir(parents=True)
    (chosen / "trusted/other.cer").write_bytes(OTHER)
    blocked.mkdir()
    (blocked / "trusted").touch()
    for data, said, there in (
        (new, "put back", [ROOT]),
        (chosen, "is left as it is", []),
        (blocked, "could not be written", []),
    ):
        assert said in done(asked("restore", "--data", data, stick))
        assert trusted(data) == there
