"""Petitions as a test needs them."""

from datetime import date

from office.casework.petitions import store
from office.casework.petitions.rules import Source
from office.kit.changes import change
from tests.hub.auth.hall import THE_HUB

DAY = date(2026, 11, 2)


def raised(office, text, place="xã Ưu Lộc", **more):
    with change(office, THE_HUB, 0) as tx:
        own = {"received": DAY, "source": Source.COUNTER, "round": "Đợt 3"} | more
        return store.add(tx, text=text, place=place, **own)


def row(office, petition):
    with office.connect() as connection:
        return store.load_petition(connection, petition)
