"""Which petitions and promises belong to a meeting's place in a commune."""

import pytest

from office.home.my_work.briefing.places import Places
from office.kit.council.profile import CouncilLevel, Profile, call_with_profile
from tests.office.casework.petitions.likeness.said import DAY, raised

COMMUNE = Profile(level=CouncilLevel.COMMUNE, name="Hội đồng nhân dân xã Tân Phú")


@pytest.mark.parametrize(("place", "expected"), [("THÔN  1", {1, 3}), ("xã Tân Phú", {1, 2, 3})])
def test_a_village_has_its_own_and_the_commune_all(office_db, place, expected) -> None:
    origins = ("Thôn 1", "thôn 12", "thôn 2 và thôn 1")
    for origin in origins:
        raised(office_db, "Sửa đường.", origin)
    with office_db.connect() as connection:
        places = Places(connection, DAY)
        call_with_profile(COMMUNE, places.add, None, place)
        assert places.petition_ids(connection) == expected
    named = [places.are_named_in(f"Sửa đường {origin}.") for origin in origins]
    assert named == [number in expected for number in (1, 2, 3)]
