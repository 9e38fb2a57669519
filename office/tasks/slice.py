"""Registers how tasks move when units merge or people leave. The packages below have the pages."""

from office.kit.slice import Slice
from office.tasks import holdings
from office.tasks.mergers import on_unit_merged

SLICE = Slice(merged=on_unit_merged, holdings=holdings.HOLDINGS)
