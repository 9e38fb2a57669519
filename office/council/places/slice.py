"""Registers the list of communes."""

from msgspec.structs import replace

from office.council.places.register import COMMUNES
from office.kit.register import register_slice
from office.kit.slice import Area, Entry

SLICE = replace(
    register_slice(COMMUNES, Area.SETTINGS),
    entries=[
        Entry(
            Area.SETTINGS,
            "places.page",
            COMMUNES.path,
            order=5,
            keywords="places.keywords",
            tab="places.title",
        )
    ],
    manual="council",
)
