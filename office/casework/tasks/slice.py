"""Registers how tasks move when units merge or people leave. The packages below have the pages."""

from office.casework.tasks import holdings
from office.casework.tasks.mergers import on_unit_merged
from office.kit.holdings import HOLDINGS
from office.kit.slice import Slice
from office.kit.unit_merge import UNIT_MERGED

SLICE = Slice(hooks=[UNIT_MERGED.implement(on_unit_merged), HOLDINGS.implement(holdings.HOLDINGS)])
