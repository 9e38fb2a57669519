"""Registers the list of petitions and the page of one."""

from office.kit.slice import Slice
from office.petitions.demo import add_demo_petitions

SLICE = Slice(demo=add_demo_petitions)
