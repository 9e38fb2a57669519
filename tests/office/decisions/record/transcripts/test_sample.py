"""A speech model is installed only if it transcribes the sample, decoded as it will be later."""

import re

import pytest
from msgspec.structs import replace

from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from office.administration.admin.models.install import install_paths
from office.decisions.record.transcripts.sample import TEXT, resembles_sample
from office.text.ml_models import choices, store
from office.text.ml_models.archive import pack
from tests.office.decisions.record.transcripts.reciting import SENTENCE, reciting_model


@pytest.fixture
def settings(tmp_path):
    return Settings(data_dir=tmp_path / "data", files_spare_mb=0)


def install(settings, path):
    install_paths(settings, "speech", [path], lambda *_: None)
    return store.installed_folder(settings, "speech")


@pytest.mark.parametrize(
    ("heard", "expected"),
    [
        ("hôm nay chúng ta hộp vệ tình kinh kinh bế xa hồi của việt nam xin cảm ơn", True),
        ("", False),
        ("Hôm nay chúng ta", False),
        ("Xin cảm ơn các bạn đã theo dõi.", False),
        (TEXT + " của Việt Nam" * 20, False),
    ],
)
def test_misheard_words_pass_but_lost_or_invented_speech_does_not(heard, expected):
    assert resembles_sample(heard) is expected


def test_every_listed_model_has_a_pinned_revision():
    assert all(re.fullmatch("[0-9a-f]{40}", one.revision) for one in choices.all_choices())


@pytest.mark.slow
def test_a_model_that_gets_the_sample_wrong_replaces_no_other(settings, tmp_path, model):
    first = install(settings, reciting_model(tmp_path, TEXT))
    (tmp_path / "model.zip").write_bytes(b"".join(pack(model)))
    with pytest.raises(UserError, match="sample_wrong") as caught:
        install(settings, tmp_path / "model.zip")
    assert SENTENCE in text("vi", caught.value.reason, **caught.value.values)
    assert store.installed_folder(settings, "speech") == first
    assert not store.damaged_file(first, checksums=True)


@pytest.mark.slow
def test_a_model_that_does_not_start_is_not_installed(settings, model):
    (settings.data_dir / "own").mkdir(parents=True)
    for file in model.iterdir():
        (settings.data_dir / "own" / file.name).write_bytes(file.read_bytes())
    (settings.data_dir / "own/preprocessor_config.json").write_text('{"feature_size": 128}')
    with pytest.raises(UserError, match="sample_failed"):
        install(settings, settings.data_dir / "own")
    assert store.installed_folder(settings, "speech") is None


@pytest.mark.slow
def test_phowhisper_is_decoded_without_timestamps(settings, tmp_path, monkeypatch):
    """Our own tiny model stands in for it: like PhoWhisper, it fails with timestamps."""

    def list_as(name):
        checksum = store.describe_file(tmp_path / "source/model.safetensors").sha256
        choice = replace(listed[name], files={"config.json": "", "model.safetensors": checksum})
        monkeypatch.setattr(choices, "all_choices", lambda: [choice])

    listed = choices.choices_for("speech")
    reciting_model(tmp_path, TEXT, timestamps=False)
    list_as("whisper-small")
    with pytest.raises(UserError, match="sample_wrong"):
        install(settings, tmp_path / "source")
    list_as("phowhisper-small")
    assert install(settings, tmp_path / "source").name.startswith("phowhisper-small-")
