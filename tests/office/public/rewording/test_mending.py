"""A gap is filled from the sealed original, and the name stays masked."""

import pytest
from sqlalchemy import select

from office.casework.letters import store
from office.casework.letters.tables import letters
from office.kit.changes import change, history
from office.public.citizen_inbox.matters import matter_around
from office.public.citizen_inbox.mentions import Mask, mask_matter
from office.public.rewording import store as listed
from office.public.rewording.sources import Matter
from office.public.rewording.tables import Kind, entries
from office.text.privacy.redaction import Writer
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.letters.counter import receive
from tests.office.public.rewording.helpers import review

ORIGINAL = "Ông Công tố cáo trưởng Công an xã nhận tiền của Công ty."
MENDED = ORIGINAL.replace("Ông Công", "Ông […]")


@pytest.mark.slow
def test_a_summary_and_its_history_are_masked_again_from_the_original(backoffice):
    receive(
        backoffice.clerk, "denunciation", name="Đỗ Văn Công", summary=ORIGINAL, neutral="Về xã."
    )
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        store.amend(tx, 1, summary=ORIGINAL.replace("Công", "[…]"))
    review(backoffice)
    with backoffice.office.connect() as connection:
        past = [revision.after["summary"] for revision in history(connection, letters, 1)]
        assert past == ["Về xã.", MENDED]
        assert connection.execute(select(entries)).all() == []
    assert backoffice.rows(letters, "summary") == [(MENDED,)]


def test_an_erasure_masks_a_sentence_that_is_withheld(backoffice):
    settings, sender = backoffice.doors.settings, Writer(name="Phan Minh Khôi")
    sealed = listed.seal_sentences(settings, ["Đã gặp ông Phan Minh Khôi ở […] ty."])
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for id in (1, 2):
            matter = Matter(f"/office/petitions/{id}", str(id), petition=id)
            listed.add(tx.connection, Kind.GAP, matter, ("petition", id, "text"), withheld=sealed)
        mask_matter(tx, settings, matter_around(tx.connection, [1], []), Mask([sender]))
        left = [listed.withheld_sentences(settings, it) for it in listed.load(tx.connection)]
    assert left == [["Đã gặp ông […] ở […] ty."], ["Đã gặp ông Phan Minh Khôi ở […] ty."]]
