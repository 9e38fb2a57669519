"""Takes a paper from its page to its number, for the tests of the modules that word papers."""

from hub.auth.audit import ActingUser
from hub.clock import localtime
from office.kit.changes import change
from office.papers.outgoing import operations
from office.papers.outgoing.series import next_number
from office.papers.paperwork.drafts import paper_path
from office.papers.paperwork.store import last_editions
from tests.hub.auth.hall import CLERK
from tests.office.papers.paperwork.in_word import keep_words


def last_edition(house, subject):
    with house.office.connect() as connection:
        return last_editions(connection, [subject]).get(subject)


def submit_paper(house, subject, visitor=None):
    """Press the page's button with the proposed signer, or a typed one. Return the edition."""
    visitor, path = visitor or house.clerk, paper_path(subject)
    assert visitor.open(path).status_code == 200
    typed = {} if '<select id="signer"' in visitor.page else {"signer": "Hồ Văn Ký"}
    keep_words(visitor, path)
    assert visitor.fill_in(f"{path}/submit", **typed).status_code == 303, visitor.refusal()
    return last_edition(house, subject)


def issue_paper(house, subject, visitor=None):
    """Submit it, number it as signed in ink, and file its PDF as the scan."""
    edition = submit_paper(house, subject, visitor)
    with change(house.office, ActingUser(CLERK, ""), house.now) as tx:
        number = next_number(tx.connection, edition.series, localtime(house.now).date())
        operations.number_on_paper(tx, edition.id, number)
        operations.issue_scan(tx, edition.id, edition.pdf)
    return last_edition(house, subject)


def annul_paper(house, subject):
    edition = last_edition(house, subject)
    with change(house.office, ActingUser(CLERK, ""), house.now) as tx:
        operations.annul(tx, edition.id, "Ghi sai")
