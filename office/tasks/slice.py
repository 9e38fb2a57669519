"""Registers how tasks move when units merge or people leave. The packages below have the pages."""

from office.kit.holdings import HOLDINGS
from office.kit.slice import Slice
from office.kit.unit_merge import UNIT_MERGED
from office.tasks import holdings
from office.tasks.mergers import on_unit_merged

SLICE = Slice(hooks=[UNIT_MERGED.implement(on_unit_merged), HOLDINGS.implement(holdings.HOLDINGS)])
