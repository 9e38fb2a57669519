"""Modules that plant their own content for the leak test.

Each has `plant(council)`, which returns further paths to crawl, and its share of `MARKED` and
`NOT_CRAWLED`.
"""

from importlib import import_module
from pkgutil import iter_modules

PLANTS = [import_module(f"{__name__}.{module.name}") for module in iter_modules(__path__)]
