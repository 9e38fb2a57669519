"""The contract that keeps a package's views to itself."""

import pytest
from grimp import ImportGraph

from scripts.import_contracts import PrivateViewsContract


@pytest.mark.parametrize(
    ("importer", "imported", "kept"),
    [
        ("office.gifts.slice", "office.tasks.views", False),
        ("office.gifts.slice", "office.tasks.doing.own_views", False),
        ("office.gifts.slice", "office.tasks.views.page", False),
        ("portal.tasks.part", "office.tasks.views", False),
        ("portal.ask.views", "portal.receipts.views", False),
        ("office.tasks.slice", "office.tasks.doing.views", True),
        ("office.gifts.views", "office.tasks.reviews", True),
        ("office.gifts.views", "office.kit.forms.views", True),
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
