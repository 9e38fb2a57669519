"""The package's list of components is valid CycloneDX, and agrees with the locks."""

import json
from importlib.metadata import version

import pytest
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator

from scripts.components import ROOT
from scripts.package import COMPONENTS, add_components


@pytest.mark.slow
def test_the_list_is_valid_and_holds_what_is_shipped(tmp_path):
    add_components(tmp_path, "0.3.0+20270103.abc")
    written = (tmp_path / COMPONENTS).read_text("utf-8")
    assert JsonStrictValidator(SchemaVersion.V1_6).validate_str(written) is None
    urls = [component["purl"] for component in json.loads(written)["components"]]
    assert len(urls) == len(set(urls))
    for name in ("starlette", "python-pkcs11", "pip"):
        assert f"pkg:pypi/{name}@{version(name)}" in urls
    npm = json.loads((ROOT / "package.json").read_text("utf-8"))
    for name, pinned in npm["dependencies"].items():
        assert f"pkg:npm/{name.replace('@', '%40')}@{pinned}" in urls
    assert [url for url in urls if "/pytest@" in url or "/typescript@" in url] == []
