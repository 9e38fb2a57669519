"""A hub that was killed is back before anybody asks where it is."""

import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
LOADED = "import sys, nghitruong.cli.serve, nghitruong.app.routes; print(*sys.modules)"
SLOW = {"alembic", "openpyxl", "fpdf", "fontTools", "PIL", "aiortc", "psycopg"}


@pytest.mark.no_cover
def test_a_start_does_not_load_what_only_some_pages_need() -> None:
    loaded = subprocess.run(
        (sys.executable, "-c", LOADED), cwd=ROOT, capture_output=True, text=True, check=True
    )
    assert "hub.processor" in loaded.stdout.split()
    assert SLOW.intersection(loaded.stdout.split()) == set()


@pytest.mark.no_cover
@pytest.mark.parametrize(
    ("modules", "unwanted"),
    [
        ("nghitruong.cli.serve_command, nghitruong.cli.ownership", "sqlalchemy"),
        ("nghitruong.cli.serve, nghitruong.app.asgi", "office.routes"),
        ("nghitruong.cli.run_server, nghitruong.edge.portal", "nghitruong.app.application"),
    ],
)
def test_each_step_of_a_start_loads_only_its_own_part(modules, unwanted):
    script = f"import sys, {modules}; print(*sys.modules)"
    loaded = subprocess.check_output((sys.executable, "-c", script), cwd=ROOT, text=True)
    assert unwanted not in loaded.split()


OFFICE = "from office.kit.registry import job_kinds; job_kinds()"
HEAVY = SLOW | {"av", "numpy", "onnxruntime", "docx", "lxml", "redis", "holidays", "cryptography"}
HEAVY |= {"httpx2", "icalendar", "charset_normalizer"}


@pytest.mark.no_cover
@pytest.mark.parametrize(
    "script",
    [
        f"import nghitruong.cli.serve, nghitruong.app.routes; {OFFICE}",
        f"import nghitruong.cli.work, office.kit.jobs.worker; {OFFICE}",
        "import nghitruong.edge.portal, portal.application; portal.application.pages()",
        "import media.__main__",
    ],
    ids=["hub", "worker", "portal", "media"],
)
def test_an_idle_process_has_loaded_no_heavy_library(script):
    command = (sys.executable, "-c", f"{script}; import sys; print(*sys.modules)")
    loaded = subprocess.check_output(command, cwd=ROOT, text=True)
    assert HEAVY.intersection(loaded.split()) == set()


@pytest.mark.no_cover
def test_typesetting_text_loads_no_decoder_for_photos():
    script = "import sys, office.text.official.pdf.paper, office.text.official.word.writer"
    command = (sys.executable, "-c", f"{script}; print(*sys.modules)")
    loaded = subprocess.check_output(command, cwd=ROOT, text=True).split()
    assert "fpdf" in loaded
    assert "pillow_heif" not in loaded
