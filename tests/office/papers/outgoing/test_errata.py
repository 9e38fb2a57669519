"""A letter of correction falls with its paper, and so does a letter that replaces it."""

import pytest

from office.papers.outgoing.errata import NEEDLESS_ERRATA
from office.papers.outgoing.operations import annul
from tests.office.papers.outgoing.papers import issued, on


@pytest.mark.both_databases
def test_only_the_letters_of_an_annulled_paper_are_needless(office_db):
    with on(office_db) as tx:
        first, second = issued(tx, "resolution:1:a"), issued(tx, "resolution:1:b")
        letter = issued(tx, f"erratum:{first}", "letter")
        newer = issued(tx, f"correction:{letter}", "letter")
        issued(tx, f"erratum:{second}", "letter")
        annul(tx, first, "Ghi sai")
        assert set(tx.connection.scalars(NEEDLESS_ERRATA)) == {letter, newer}
