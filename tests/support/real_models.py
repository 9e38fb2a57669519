"""Real models for exhaustive tests, downloaded and converted by the product once per machine.

They are kept in `~/.cache/nghitruong-tests`. Without the Internet, their tests are skipped.
"""

import fcntl
import hashlib
import os
import shutil
from pathlib import Path

import pytest

from hub.settings import Settings
from office.administration.admin.models.install import install_choice
from office.kit.jobs import Retry
from office.text.ml_models import conversion, store
from office.text.ml_models.choices import choices_for
from office.text.ml_models.download import NotAvailable

TESTED = {"speech": "whisper-small", "similarity": "multilingual-minilm"}
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "nghitruong-tests"


def install_real_model(data_dir: Path, purpose: str) -> Path:
    """Install a model as links to the cached files, and return its folder."""
    cached = cached_model(purpose)
    folder = Settings(data_dir=data_dir).models_dir / purpose / cached.name
    shutil.copytree(cached, folder, copy_function=os.symlink)
    folder.with_name(store.CURRENT).write_text(folder.name)
    return folder


def cached_model(purpose: str) -> Path:
    """A change to the converter or to the listed model makes it anew."""
    choice = choices_for(purpose)[TESTED[purpose]]
    sources = [file.read_bytes() for file in sorted(Path(conversion.__file__).parent.glob("*.py"))]
    version = hashlib.sha256(repr((choice.files, sources)).encode()).hexdigest()
    settings = Settings(data_dir=CACHE, files_spare_mb=0)
    CACHE.mkdir(parents=True, exist_ok=True)
    stamp = CACHE / f"{purpose}.version"
    with stamp.open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # the test's timeout limits this wait
        if stamp.read_text() != version or not store.installed_folder(settings, purpose):
            try:
                install_choice(settings, choice, lambda *_: None)
            except (Retry, NotAvailable) as error:
                pytest.skip(f"needs {choice.repository} from Hugging Face (optional): {error}")
            stamp.write_text(version)
    return store.installed_folder(settings, purpose)
