"""Subjects and keys are parsed without raising, whatever an address holds."""

import pytest

from office.kit.subjects import PartKey, Subject


@pytest.mark.parametrize(
    ("text", "kind", "id", "part_key"),
    [
        ("petition:12", "petition", 12, PartKey(12, "")),
        ("resolution:3:a:b", "resolution", 0, PartKey(3, "a:b")),
        ("petition:١٢", "petition", 0, PartKey(0, "")),
        ("petition", "petition", 0, PartKey(0, "")),
    ],
)
def test_a_subject_gives_its_kind_and_its_row(text, kind, id, part_key):
    subject = Subject.parse(text)
    assert (subject.kind, subject.id, subject.part_key) == (kind, id, part_key)


def test_they_are_written_as_they_are_stored():
    assert str(Subject("supervision", str(PartKey(12, "plan")))) == "supervision:12:plan"
