"""One module for each parser. It has three names:

- `seeds()` returns good inputs;
- `parse(data)` says whether the parser accepts an input, and lets all but its refusal propagate;
- `MUTATIONS` lists the changes that suit the format, besides those to single bytes.
"""

import pkgutil
from importlib import import_module
from types import ModuleType

NAMES = [module.name for module in pkgutil.iter_modules(__path__)]


def load(name: str) -> ModuleType:
    return import_module(f"{__name__}.{name}")
