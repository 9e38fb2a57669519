"""What is installed for a purpose, for the administrator's page, the health check and the CLI."""

import sys
from contextlib import suppress
from importlib.util import find_spec

from msgspec import Struct

from hub.catalogue import text
from hub.settings import Settings
from office.text.ml_models import store
from office.text.ml_models.choices import choices_for
from office.text.ml_models.files import missing_files
from office.text.ml_models.processor import processor_is_too_old

LIBRARIES = {"speech": "faster_whisper", "similarity": "ctranslate2"}


class ModelStatus(Struct, frozen=True, kw_only=True):
    purpose: str
    name: str  # empty if no model is installed
    megabytes: int
    damaged_file: str | None
    overridden: bool  # by the setting `speech_model`
    has_library: bool
    old_processor: bool
    partly_downloaded: bool
    uploaded: list[str]
    missing: list[str]  # what the uploaded files still need

    @property
    def python_is_too_new(self) -> bool:
        """Whether the library is missing because onnxruntime has no build for this Python."""
        return self.purpose == "speech" and not self.has_library and sys.version_info >= (3, 15)

    def title(self, language: str) -> str:
        if choice := choices_for(self.purpose).get(self.name):
            return choice.title
        return text(language, "ml_models.custom" if self.name else "ml_models.none")


def model_status(settings: Settings, purpose: str) -> ModelStatus:
    folder = store.installed_folder(settings, purpose)
    manifest = store.read_manifest(folder) if folder else None
    uploads = store.uploads_folder(settings, purpose)
    uploaded, missing = [], []
    with suppress(FileNotFoundError):
        uploaded = sorted(file.name for file in uploads.iterdir())
        missing = missing_files(uploads, purpose)
    return ModelStatus(
        purpose=purpose,
        name=folder.name.rsplit("-", 1)[0] if folder else "",
        megabytes=manifest.megabytes if manifest else 0,
        damaged_file=store.damaged_file(folder) if folder else None,
        overridden=purpose == "speech" and bool(settings.speech_model),
        has_library=bool(find_spec(LIBRARIES[purpose])),
        old_processor=processor_is_too_old(),
        partly_downloaded=store.downloads_folder(settings, purpose).exists(),
        uploaded=uploaded,
        missing=missing,
    )
