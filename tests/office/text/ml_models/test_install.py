"""Installing from files and by the command."""

import json

import pytest
from msgspec.structs import replace

from hub.catalogue import text
from hub.errors import UserError
from nghitruong.__main__ import main
from office.administration.admin.models.install import install_paths
from office.text.ml_models import choices, store
from tests.office.text.ml_models.published import CONFIG, WEIGHTS, tiny_files, zipped

UNLISTED = {"config.json": json.dumps(CONFIG, indent=1).encode()}


def install(settings, content):
    file = settings.data_dir / "mô hình.zip"
    file.write_bytes(content)
    install_paths(settings, "similarity", [file], lambda *_: None)
    return store.model_folder(settings, "similarity")


def changed(files):
    return lambda: zipped(tiny_files() | files)


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (lambda: b"%PDF", "not_a_model"),
        (lambda: zipped({"a.txt": b"a"}), "not_a_model"),
        (lambda: zipped(tiny_files())[:-100], "damaged"),
        (lambda: zipped(UNLISTED), "missing"),
        (changed({"tokenizer.json": b'{"mod'}), "damaged"),
        (changed({"config.json": b"\n<!DOCTYPE html>"}), "only_a_link"),
        (changed({WEIGHTS: b"version https://git-lfs"}), "only_a_link"),
        (changed({"config.json": b'{"model_type": "whisper"}'}), "meant_for_speech"),
        (changed({"model.bin": b"\6\0\0\0\14\0WhisperSpec"}), "meant_for_speech"),
        (changed({"config.json": b'{"model_type": "gpt2"}'}), "unsupported"),
        (changed({WEIGHTS: b"cut"}), "wrong_checksum"),
        (changed({"manifest.json": b'{"name": "../a", "files": {}}'}), "wrong_checksum"),
    ],
)
def test_a_wrong_file_is_explained(settings, content, reason):
    with pytest.raises(UserError, match=reason) as caught:
        install(settings, content())
    assert "{" not in text("vi", caught.value.reason, **caught.value.values)
    assert [file.name for file in (settings.models_dir / "similarity").iterdir()] == ["lock"]


@pytest.mark.slow
def test_a_model_stays_until_another_works(settings):
    first = install(settings, zipped(tiny_files() | {"1_Pooling/config.json": b"{}"}, "../Tải về/"))
    other = tiny_files() | UNLISTED | {WEIGHTS: tiny_files()[WEIGHTS][:-4] + bytes(4)}
    with pytest.raises(UserError, match="damaged"):
        install(settings, zipped(other | {WEIGHTS: other[WEIGHTS][:-400]}))
    with pytest.raises(UserError, match="does_not_run"):
        install(settings, zipped(other | {"tokenizer.json": b"{}"}))
    assert store.model_folder(settings, "similarity") == first
    assert not store.damaged_file(first, checksums=True)
    assert install(settings, zipped(other)).name.startswith("custom-")
    assert not first.exists()


def test_one_change_at_a_time(settings):
    with store.locked(settings, "speech"), pytest.raises(store.Busy):
        store.remove(settings, "speech")


def test_a_technicians_own_folder_is_used_and_never_deleted(settings):
    settings = replace(settings, speech_model="models/speech/own")
    settings.speech_dir.mkdir(parents=True)
    store.remove(settings, "speech")
    assert store.model_folder(settings, "speech").is_dir()
    assert store.model_folder(settings, "similarity") is None


@pytest.mark.slow
def test_the_command_carries_a_model_to_another_pc(server, tmp_path, capsys, monkeypatch):
    def run(data, *words, status=0):
        assert main(["models", *words, "--json", "--data", str(tmp_path / data)]) == status
        return capsys.readouterr()

    monkeypatch.setenv("NGHITRUONG_FILES_SPARE_MB", "0")
    server.once[WEIGHTS] = b""
    run("online", "install", "similarity")
    new_default = replace(server.choice, name="whisper-small", repository="tests/no")
    choices.all_choices().insert(0, new_default)
    assert json.loads(run("online", "install", "similarity").out)["installed"] == server.choice.name
    assert "404" in run("new", "install", "similarity", status=2).err
    choices.all_choices().remove(new_default)
    file = str(tmp_path / "carried.zip")
    run("online", "export", "similarity", file)
    run("online", "export", "similarity", file, status=2)
    run("offline", "install", "similarity", "--file", file)
    assert "model.bin" in run("offline", "install", "speech", "--file", file, status=2).err
    assert "whisper-small" in run("offline", "install", "speech", "--model", "x", status=2).err
    listed = json.loads(run("offline", "list").out)
    assert [entry["installed"] for entry in listed] == [None, server.choice.name]
    assert json.loads(run("offline", "remove", "similarity").out)["installed"] is None
