"""The package's list of components is valid CycloneDX, and agrees with the locks."""

import json
import sys
import zipfile
from importlib.metadata import version

import pytest
from cyclonedx.schema import SchemaVersion
from cyclonedx.validation.json import JsonStrictValidator
from license_expression import get_spdx_licensing

from scripts.components import ROOT, bill_of_materials, locked
from scripts.environment import VERSION
from scripts.package import COMPONENTS, LIBRARY, add_components


@pytest.mark.slow
def test_the_list_is_valid_and_holds_what_is_shipped(tmp_path):
    add_components(tmp_path, "0.3.0+20270103.abc")
    written = (tmp_path / COMPONENTS).read_text("utf-8")
    assert JsonStrictValidator(SchemaVersion.V1_6).validate_str(written) is None
    urls = [component["purl"] for component in json.loads(written)["components"]]
    assert len(urls) == len(set(urls))
    for name in ("starlette", "python-pkcs11", "pip"):
        assert f"pkg:pypi/{name}@{version(name)}" in urls
    assert any(url.startswith(f"pkg:conda/python@{VERSION}.") for url in urls)
    npm = json.loads((ROOT / "package.json").read_text("utf-8"))
    for name, pinned in npm["dependencies"].items():
        assert f"pkg:npm/{name.replace('@', '%40')}@{pinned}" in urls
    assert [url for url in urls if "/pytest@" in url or "/typescript@" in url] == []


@pytest.mark.slow
def test_each_component_has_its_hashes_and_only_spdx_counts_as_an_expression():
    document = bill_of_materials("0.4.0", sys.path)
    assert JsonStrictValidator(SchemaVersion.V1_6).validate_str(json.dumps(document)) is None
    by_name = {component["name"]: component for component in document["components"]}
    assert [name for name, component in by_name.items() if not component["hashes"]] == []
    [entry] = (entry for entry in locked() if entry.startswith("starlette=="))
    hashes = {f"--hash=sha256:{it['content']}" for it in by_name["starlette"]["hashes"]}
    assert hashes == set(entry.split()[1:])

    licences = {name: it["licenses"][0] for name, it in by_name.items() if "licenses" in it}
    assert licences["starlette"] == {"expression": "BSD-3-Clause"}
    assert licences["dejavu-fonts-ttf"] == {
        "license": {"name": "SEE LICENSE IN README.md AND LICENSE"}
    }
    spdx = get_spdx_licensing()
    expressions = {
        licence["expression"] for licence in licences.values() if "expression" in licence
    }
    assert [expression for expression in expressions if spdx.validate(expression).errors] == []


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ("License-Expression: MIT OR Apache-2.0", {"expression": "MIT OR Apache-2.0"}),
        ("License: mit", {"expression": "MIT"}),
        (
            "License: Copyright\n  2020\nClassifier: License :: OSI Approved :: BSD License",
            {"license": {"name": "BSD License"}},
        ),
        ("License: Our own\n  and its whole text", {"license": {"name": "Our own"}}),
    ],
)
def test_the_package_names_the_licence_that_its_wheel_states(fields, expected, tmp_path):
    (wheels := tmp_path / LIBRARY / "wheels").mkdir(parents=True)
    release = f"starlette-{version('starlette')}"
    with zipfile.ZipFile(wheels / f"{release}-py3-none-any.whl", "w") as wheel:
        metadata = f"Name: Starlette\nVersion: {version('starlette')}\n{fields}\n"
        wheel.writestr(f"{release}.dist-info/METADATA", metadata)
    add_components(tmp_path, "0.4.0")
    components = json.loads((tmp_path / COMPONENTS).read_text("utf-8"))["components"]
    assert [it["licenses"] for it in components if it["name"] == "starlette"] == [[expected]]
