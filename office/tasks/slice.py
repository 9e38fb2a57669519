"""Registers the words of tasks. Their pages are in the packages below."""

from office.kit.slice import Slice
from office.tasks import holdings
from office.tasks.mergers import on_unit_merged

SLICE = Slice(merged=on_unit_merged, holdings=holdings.HOLDINGS)
