"""Registers the giving of tasks."""

from office.kit.slice import Slice
from office.tasks.giving.given import for_ledger

SLICE = Slice(tasks=for_ledger)
