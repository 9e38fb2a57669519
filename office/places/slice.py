"""Registers the list of communes."""

from office.kit.slice import Slice
from office.places.demo import add_demo_communes

SLICE = Slice(demo=add_demo_communes)
