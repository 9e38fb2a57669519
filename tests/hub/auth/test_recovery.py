"""The recovery code catches typos, and only it opens the keys."""

from itertools import combinations

import pytest

from hub.auth import keys, recovery
from hub.errors import UserError


def refusal(function, *args):
    with pytest.raises(UserError) as raised:
        function(*args)
    return raised.value.reason.removeprefix("doors.recovery_"), raised.value.values


def test_every_wrong_character_and_swap_is_named_by_its_group(tmp_path):
    code = recovery.create_code(tmp_path)
    assert recovery.parse_code(code.lower().translate(str.maketrans("-01", " ol"))) == code
    assert refusal(recovery.parse_code, code[1:]) == ("length", {"count": 29})
    groups = code.split("-")
    for index, group in enumerate(groups):
        typos = {
            group[:at] + wrong + group[at + 1 :]
            for at in range(5)
            for wrong in recovery.ALPHABET + "UĐ"
        }
        for a, b in combinations(range(5), 2):
            typos.add(group[:a] + group[b] + group[a + 1 : b] + group[a] + group[b + 1 :])
        for typo in {*typos, *groups} - {group}:
            typed = "".join([*groups[:index], typo, *groups[index + 1 :]])
            assert refusal(recovery.parse_code, typed) == ("typo", {"group": index + 1})


def test_only_the_current_code_opens_the_keys_and_never_a_box(tmp_path):
    folder = tmp_path / "keys"
    spare = keys.SPARE.format(keys.load_key(folder).fingerprint)
    for name in ("box-1-7.key", "server.key", "authority.key", "installed.key"):
        (folder / name).write_bytes(b"dummy")
    recovery.save_keys(folder, tmp_path)
    first = recovery.create_code(folder)
    assert refusal(recovery.open_keys, tmp_path, first)[0] == "no_keys"
    recovery.save_keys(folder, tmp_path)
    recovery.mark_printed(folder)
    second = recovery.create_code(folder)
    assert not recovery.is_printed(folder)
    recovery.save_keys(folder, tmp_path)
    assert refusal(recovery.open_keys, tmp_path, first)[0] == "other_sheet"
    sealed, copy = tmp_path.glob("nghitruong.keys-*")
    sealed.write_bytes(b"damaged")
    assert recovery.are_saved(folder, tmp_path)
    copy.write_bytes(b"damaged")
    assert not recovery.are_saved(folder, tmp_path)
    recovery.save_keys(folder, tmp_path)
    assert set(recovery.open_keys(tmp_path, second)) == {
        keys.FILE,
        spare,
        "authority.key",
        "installed.key",
        "recovery.key",
        "recovery.former",
    }


def test_a_clusters_keys_come_from_its_environment(tmp_path, monkeypatch):
    monkeypatch.setenv(keys.VARIABLE, f"{'01' * 32},{'02' * 32}")
    code = recovery.create_code(tmp_path / "old")
    recovery.save_keys(tmp_path / "old", tmp_path)
    recovery.install_keys(tmp_path / "new", recovery.open_keys(tmp_path, code))
    restored = keys.load_key(tmp_path / "new", {})
    assert restored.fingerprint == keys.Key(b"\1" * 32).fingerprint
    assert restored.can_unseal(keys.Key(b"\2" * 32).seal(b""))
