"""On a Python for which onnxruntime has no build, Health says why speech recognition is off."""

import platform
from types import SimpleNamespace

import pytest

from office.administration.admin.health.checks import check_models
from office.administration.admin.health.findings import Status
from office.text.ml_models import status, store


@pytest.mark.parametrize(
    ("minor", "is_installed", "expected"),
    [
        (15, False, (Status.UNUSED, "speech_python")),
        (15, True, (Status.WARNING, "speech_python")),
        (14, False, (Status.UNUSED, "models_unused")),
        (14, True, (Status.WARNING, "model_library")),
    ],
)
def test_a_missing_library_is_explained(settings, monkeypatch, minor, is_installed, expected):
    monkeypatch.setattr(status, "find_spec", lambda name: name != "faster_whisper")
    monkeypatch.setattr(status, "sys", SimpleNamespace(version_info=(3, minor, 1)))
    monkeypatch.setattr(platform, "python_version", lambda: f"3.{minor}.1")
    monkeypatch.setattr(store, "damaged_file", lambda folder: None)
    if is_installed:
        (settings.models_dir / "speech/custom-1").mkdir(parents=True)
        (settings.models_dir / "speech" / store.CURRENT).write_text("custom-1")
    first, *_ = check_models(SimpleNamespace(settings=settings, language="en"))
    assert (first.status, first.code) == expected
    assert ("onnxruntime has no build for Python 3.15.1" in first.message("en")) == (minor == 15)
