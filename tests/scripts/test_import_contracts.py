"""The contract that keeps a package's views to itself."""

import pytest
from grimp import ImportGraph

from scripts.import_contracts import PrivateTestsContract, PrivateViewsContract


@pytest.mark.parametrize(
    ("importer", "imported", "kept"),
    [
        ("office.casework.gifts.slice", "office.casework.tasks.views", False),
        ("office.casework.gifts.slice", "office.casework.tasks.doing.own_views", False),
        ("office.casework.gifts.slice", "office.casework.tasks.views.page", False),
        ("portal.tasks.part", "office.casework.tasks.views", False),
        ("portal.ask.views", "portal.receipts.views", False),
        ("office.casework.tasks.slice", "office.casework.tasks.doing.views", True),
        ("office.casework.gifts.views", "office.casework.tasks.reviews", True),
        ("office.casework.gifts.views", "office.kit.forms.views", True),
    ],
)
def test_a_package_imports_only_its_own_views_and_the_kits(importer, imported, kept):
    graph = ImportGraph()
    for parts in (importer.split("."), imported.split("."), ["portal"], ["office"]):
        for length in range(len(parts)):
            graph.add_module(".".join(parts[: length + 1]))
    graph.add_import(importer=importer, imported=imported)
    options = {"containers": ["office", "portal"], "frameworks": ["office.kit"]}

    assert PrivateViewsContract("views", {}, options).check(graph, verbose=False).kept == kept


@pytest.mark.parametrize(("imported", "kept"), [("test_pages", False), ("helpers", True)])
def test_nothing_imports_a_test(tmp_path, monkeypatch, imported, kept):
    package = tmp_path / f"suite_{imported}"
    package.mkdir()
    for name in ("__init__", "test_pages", "helpers"):
        (package / f"{name}.py").touch()
    (package / "test_lists.py").write_text(f"from {package.name}.{imported} import council")
    monkeypatch.syspath_prepend(tmp_path)
    contract = PrivateTestsContract("tests", {}, {"packages": [package.name]})

    assert contract.check(ImportGraph(), verbose=False).kept == kept
