"""What is typed for a conclusion's body names the bodies that the office keeps."""

from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit
from office.petitions.directory import Directory
from office.proceedings.assignees import bodies_named
from tests.hub.auth.hall import THE_HUB

BUILDING, FINANCE, CULTURE = "Sở Xây dựng", "Sở Tài chính", "Sở Văn hóa, Thể thao và Du lịch"


def test_several_bodies_are_told_apart_and_a_long_name_stays_whole(backoffice):
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for name in BUILDING, FINANCE, CULTURE:
            row = {"kind": "agency", "name": name, "first_day": None}
            tx.insert(unit, **row, **derived_values(unit, row))
        directory = Directory(tx.connection)
    cases = {
        "Sở Xây dựng, Sở Tài chính": [BUILDING, FINANCE],
        "so xay dung va so tai chinh": [BUILDING, FINANCE],
        f"{CULTURE} chủ trì, phối hợp với Sở Tài chính; Điện lực": [CULTURE, FINANCE, "Điện lực"],
        "Sở Khoa học và Công nghệ, UBND xã Mới": ["Sở Khoa học và Công nghệ", "UBND xã Mới"],
        "Sở Tài chính, so tai chinh,": [FINANCE],
    }
    found = {typed: [body.body for body in bodies_named(directory, typed)] for typed in cases}
    assert found == cases
