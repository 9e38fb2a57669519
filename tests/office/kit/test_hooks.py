"""A new hook belongs to the package that calls it."""

from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.kit.slice import Slice
from office.papers.outgoing.scans import SIGNED_UPLOAD
from office.papers.signing.outside import check_upload


def test_a_hook_finds_only_its_own_implementations():
    assert implementations_of(SIGNED_UPLOAD) == [check_upload]
    assert implementations_of(Hook()) == []


def test_a_slice_gains_no_field_for_a_new_hook():
    assert len(Slice.__struct_fields__) == 7
