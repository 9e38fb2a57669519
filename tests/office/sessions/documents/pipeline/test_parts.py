"""Every place that names the pipeline's packages names the same ones.

That these suffice is shown where the installation guide is typed on a clean Debian (tests/docs).
"""

import pytest

from office.sessions.documents.pipeline.parts import (
    CALC,
    FONTS,
    IMPRESS,
    JAIL,
    MATH,
    NAMESPACES,
    OCR,
    WRITER,
    Part,
    lacking,
)
from tests.docs.table import CONVERTERS
from tests.support.browsing import ROOT

PARTS = WRITER, CALC, IMPRESS, MATH, FONTS, JAIL, OCR


def packages(command: str) -> set[str]:
    return set(command.partition("--no-install-recommends")[2].split()) - {"\\"}


def offered(*parts: Part) -> set[str]:
    return {package for part in parts for package in packages(part.command)}


def words(file: str) -> set[str]:
    return set(
        (ROOT / file).read_text(encoding="utf-8").replace(";", " ").replace(",", " ").split()
    )


def test_the_upload_page_offers_what_the_installation_guide_installs() -> None:
    assert offered(*PARTS) == packages(CONVERTERS)


@pytest.mark.parametrize("file", ["deploy/Dockerfile", "deploy/debian/control"])
def test_the_image_and_the_package_bring_every_part(file: str) -> None:
    assert offered(*PARTS) <= words(file)


@pytest.mark.parametrize(("value", "cure"), [("1", "allow-jail"), ("0", "sysctl"), ("", "sysctl")])
def test_the_cure_for_a_forbidden_jail_fits_the_system(tmp_path, monkeypatch, value, cure) -> None:
    switch = tmp_path / "switch"
    if value:
        switch.write_text(f"{value}\n")
    (tmp_path / "bwrap").symlink_to("/bin/false")
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("container", raising=False)
    monkeypatch.setattr("office.sessions.documents.pipeline.parts.APPARMOR_RESTRICTION", switch)
    [part] = lacking(JAIL, NAMESPACES)
    assert cure in part.command


def test_the_tests_install_every_part() -> None:
    assert offered(*PARTS) <= words("scripts/debian-packages")
