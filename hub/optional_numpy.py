"""Keeps libraries that can do without NumPy from importing it.

On a processor older than x86-64-v2, importing NumPy kills the process with an illegal
instruction, which no `except` can catch. On any other it takes memory for nothing.
"""

import builtins
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import Any

# Each tries to import NumPy, and carries on after an `ImportError`.
MODULES = frozenset({"fpdf.image_parsing", "openpyxl.compat.numbers"})


def install() -> None:
    """Hide NumPy from `MODULES`. All other modules can still import it."""
    sys.meta_path.insert(0, _Finder())


class _Finder:
    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name in MODULES else None
        if spec and spec.origin:
            spec.loader = _Loader(name, spec.origin)
        return spec


class _Loader(SourceFileLoader):
    def exec_module(self, module: ModuleType) -> None:
        # A `None` in `sys.modules` would hide NumPy from other threads too.
        vars(module)["__builtins__"] = vars(builtins) | {"__import__": _import_except_numpy}
        super().exec_module(module)


def _import_except_numpy(name: str, *args: Any) -> ModuleType:
    if name.partition(".")[0] == "numpy":
        raise ModuleNotFoundError("NumPy is hidden from this module", name=name)
    return builtins.__import__(name, *args)
