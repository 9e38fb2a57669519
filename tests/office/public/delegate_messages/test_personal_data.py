"""What a delegate takes up passes the same check for personal data as the inbox."""

import pytest

from office.casework.petitions.tables import petitions
from tests.office.text.privacy.confirming import tick_on


@pytest.mark.slow
def test_the_voter_is_masked_and_anybody_else_needs_the_tick(council):
    council.start().write("Đề nghị sửa cầu.", name="Kiều Thị Thắm")
    delegate, path = council.delegate(), "/my/messages/1/petition"
    delegate.open(path)
    typed = "Bà Kiều Thị Thắm và ông Lò Văn Pản đề nghị sửa cầu."
    assert delegate.fill_in(path, text=typed).status_code == 400
    delegate.follow(delegate.fill_in(path, confirmed=tick_on(delegate.page)))
    with council.office.connect() as connection:
        stored = connection.execute(petitions.select()).one()
    assert stored.text == "Bà […] và ông Lò Văn Pản đề nghị sửa cầu."
