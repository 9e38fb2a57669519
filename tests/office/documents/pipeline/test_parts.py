"""Every place that names the pipeline's packages names the same ones.

That these suffice is shown where the installation guide is typed on a clean Debian (tests/docs).
"""

from __future__ import annotations

from office.documents.pipeline.parts import CALC, FONTS, IMPRESS, JAIL, OCR, WRITER, Part
from tests.browsing import ROOT
from tests.docs.table import CONVERTERS

PARTS = WRITER, CALC, IMPRESS, FONTS, JAIL, OCR


def packages(command: str) -> set[str]:
    return set(command.partition("--no-install-recommends")[2].split()) - {"\\"}


def offered(*parts: Part) -> set[str]:
    return {package for part in parts for package in packages(part.command)}


def words(file: str) -> set[str]:
    return set((ROOT / file).read_text(encoding="utf-8").replace(";", " ").split())


def test_the_upload_page_offers_what_the_installation_guide_installs() -> None:
    assert offered(*PARTS) == packages(CONVERTERS)


def test_the_container_image_reads_scans() -> None:
    assert offered(OCR) <= words("deploy/Dockerfile")


def test_the_tests_install_every_part() -> None:
    assert offered(*PARTS) <= words("scripts/debian-packages")
