"""Contract types for import-linter, whose own wildcards cannot match `*_views` or `test_*`."""

from grimp import ImportGraph, build_graph
from importlinter import Contract, ContractCheck, fields, output


class PrivateViewsContract(Contract):
    """Forbids a package in one of `containers` to import the views of any other.

    Views are modules named `views` or `*_views`, and everything in a package of such a name.
    Everybody may import the views of the packages in `frameworks`.
    """

    containers = fields.ListField(subfield=fields.StringField())
    frameworks = fields.ListField(subfield=fields.StringField())

    def check(self, graph: ImportGraph, verbose: bool, **kwargs: object) -> ContractCheck:
        containers: list[str] = self.containers  # type: ignore[assignment]
        frameworks: list[str] = self.frameworks  # type: ignore[assignment]
        modules = {module for root in containers for module in graph.find_descendants(root)}
        imports = sorted(
            (importer, views)
            for views in modules
            if _is_views(views) and _package(views) not in frameworks
            for importer in graph.find_modules_that_directly_import(views) & modules
            if _package(importer) != _package(views)
        )
        return ContractCheck(kept=not imports, metadata={"imports": imports})

    def render_broken_contract(self, check: ContractCheck) -> None:
        for importer, views in check.metadata["imports"]:
            output.print_error(f"- {importer} -> {views}", bold=False)
        output.new_line()
        output.print_error("Move what is shared to a module that says what it is.", bold=False)


def _is_views(module: str) -> bool:
    return any(name == "views" or name.endswith("_views") for name in module.split("."))


def _package(module: str) -> str:
    """Return `portal.news`, `office.kit` or, within a layer, `office.casework.tasks`."""
    names = module.split(".")
    return ".".join(names[: 3 if names[0] == "office" and names[1:2] != ["kit"] else 2])


class PrivateTestsContract(Contract):
    """Forbids `packages` to import a test module. They are outside the other contracts' graph."""

    packages = fields.ListField(subfield=fields.StringField())

    def check(self, graph: ImportGraph, verbose: bool, **kwargs: object) -> ContractCheck:
        packages: list[str] = self.packages  # type: ignore[assignment]
        tests = build_graph(*packages, cache_dir=None)
        imports = sorted(
            (importer, module)
            for module in tests.modules
            if module.rpartition(".")[2].startswith("test_")
            for importer in tests.find_modules_that_directly_import(module)
        )
        return ContractCheck(kept=not imports, metadata={"imports": imports})

    def render_broken_contract(self, check: ContractCheck) -> None:
        for importer, module in check.metadata["imports"]:
            output.print_error(f"- {importer} -> {module}", bold=False)
        output.new_line()
        output.print_error("Move what is shared to a module that is not a test.", bold=False)
