"""A PC whose processor NumPy cannot run."""

import subprocess
import sys

import pytest

from office.administration.admin.models.jobs import DOWNLOAD
from office.casework.petitions.likeness import meaning
from office.decisions.record.transcripts.model import missing_requirement
from office.kit.jobs.tables import jobs
from office.kit.processes import python_environment
from office.text.ml_models import store
from office.text.ml_models.processor import processor_is_too_old
from tests.nghitruong.cli.typed import asked, stopped
from tests.office.administration.admin.settings_helpers import administrator
from tests.office.kit.files.sending import post

# NumPy means to raise, but on a Core 2 it may not get that far.
RAISES = "raise RuntimeError('NumPy was built with baseline optimizations: (X86_V2)')"
DIES = "import os, signal; os.kill(os.getpid(), signal.SIGILL)"
MODELS = "/office/admin/models"

MAKE_FILES = """
from office.kit.export import Export, as_xlsx
from office.kit.pdf import FPDF
from PIL import Image

assert as_xlsx(Export("Khách mời", "", ["Tên", "Số"], [["An", 1]])).startswith(b"PK")
picture = Image.new("RGBA", (2, 2), "red")
picture.putpixel((1, 1), (0, 0, 0, 0))
pdf = FPDF()
pdf.add_page()
pdf.image(picture)
assert b"/SMask" in pdf.output()
"""

IMPORT_ALL = """
import importlib, pathlib, sys

root = pathlib.Path(importlib.import_module("hub").__file__).parents[1]
for package in ("nghitruong", "hub", "media", "db", "office", "portal"):
    for file in sorted((root / package).rglob("*.py")):
        parts = file.relative_to(root).with_suffix("").parts
        if {"migrations", "__main__"} & {*parts}:
            continue
        try:
            importlib.import_module(".".join(parts).removesuffix(".__init__"))
        except SystemExit:
            print(".".join(parts))
"""
IN_A_MODELS_PROCESS = (
    "office.decisions.library.search.vector_",
    "office.text.ml_models.conversion.",
    "office.casework.petitions.likeness.index",
    "office.casework.petitions.likeness.scoring",
    "office.decisions.record.transcripts.decoding",
    "office.decisions.record.transcripts.voice",
    "office.text.similarity.vectors",
)


@pytest.fixture
def replace_numpy(tmp_path, monkeypatch):
    """Give a function that sets what importing NumPy does in child processes."""

    def replace(code):
        (tmp_path / "libraries").mkdir()
        (tmp_path / "libraries/numpy.py").write_text(code)
        monkeypatch.syspath_prepend(tmp_path / "libraries")
        processor_is_too_old.cache_clear()

    yield replace
    processor_is_too_old.cache_clear()


def run(code):
    command = [sys.executable, "-c", code]
    done = subprocess.run(command, env=python_environment(), capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout


def install(settings):
    for purpose in ("speech", "similarity"):
        (settings.models_dir / purpose / "custom-1").mkdir(parents=True)
        (settings.models_dir / purpose / store.CURRENT).write_text("custom-1")


@pytest.mark.parametrize(("numpy", "is_old"), [(RAISES, True), (DIES, True), ("", False)])
def test_installed_models_are_off_on_an_old_processor(settings, replace_numpy, numpy, is_old):
    install(settings)
    replace_numpy(numpy)
    assert meaning.has_model(settings) is not is_old
    assert missing_requirement(settings) == ("processor" if is_old else "files")


@pytest.mark.parametrize("numpy", [RAISES, DIES])
def test_workbooks_and_pdfs_are_made_without_numpy(replace_numpy, numpy):
    replace_numpy(numpy)
    run(MAKE_FILES)


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_only_the_models_code_loads_numpy_even_through_a_library(replace_numpy):
    replace_numpy("raise SystemExit")  # which no library catches
    loaders = run(IMPORT_ALL).split()
    assert "office.text.similarity.vectors" in loaders
    assert [name for name in loaders if not name.startswith(IN_A_MODELS_PROCESS)] == []


@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_the_page_says_why_and_downloads_nothing(backoffice, server, replace_numpy):
    replace_numpy(RAISES)
    admin = administrator(backoffice, MODELS)
    page = admin.open(MODELS).text
    assert "x86-64-v2" in page
    assert 'name="model"' not in page
    assert post(admin, f"{MODELS}/similarity", model=server.choice.name).status_code == 400
    with backoffice.office.connect() as connection:
        assert not connection.execute(jobs.select().where(jobs.c.kind == DOWNLOAD.name)).all()


@pytest.mark.slow
def test_commands_say_why(settings, replace_numpy):
    replace_numpy(DIES)
    data = ("--data", settings.data_dir)
    refused = asked("models", "install", "speech", "--file", data[1], *data)
    assert "processor is too old" in stopped(refused)
    install(settings)
    assert "set the processor type to host" in asked("doctor", *data).stdout
