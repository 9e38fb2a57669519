"""Takes a submitted paper one step further, with test certificates or as if signed in ink."""

from sqlalchemy import func, select

from hub.auth.audit import ActingUser
from hub.clock import localtime
from office.papers.outgoing import operations
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing, signers
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.keys.file import trial_key
from office.papers.signing.operations import Signing
from office.papers.signing.stamps import Holder
from tests.releases.serving import CLERK


def newest_paper(office):
    with office.office.connect() as connection:
        return connection.scalar(select(func.max(outgoing.c.id)))


def missing_signers(office, paper):
    query = select(signers).filter_by(outgoing=paper, signed_at=None).order_by(signers.c.id)
    with office.office.connect() as connection:
        return connection.execute(query).all()


def sign(office, paper):
    """Add the next signature or, after the last one, the number and the seal."""
    missing = missing_signers(office, paper)
    person, name = (missing[0].person, missing[0].name) if missing else (CLERK, "Văn thư")
    signing = Signing(office.office, office.settings, ActingUser(person, ""), office.now)
    pdf, occasion = (
        office.paper(paper).pdf,
        Occasion(Holder(name, True), office.now, office.settings),
    )
    task = signing.task(paper, pdf)
    assert signing.commit(task, sign_pdf(signing.read(pdf), task.stamps, trial_key(name), occasion))


def number(office, paper):
    """Number a paper that was signed in ink. One that was only entered is issued by that."""
    row = office.paper(paper)
    with office.change() as tx:
        allotment = next_number(tx.connection, row.series, localtime(tx.now).date(), row.drafter)
        if row.state == State.ENTERED:
            operations.issue(tx, paper, allotment, None)
        else:
            operations.number_on_paper(tx, paper, allotment)


def issue(office, paper):
    """Seal a paper that has all its signatures. Otherwise its own PDF stands for the scan."""
    (sign if office.paper(paper).state == State.SIGNED else number)(office, paper)
    if (row := office.paper(paper)).state == State.NUMBERED:
        with office.change() as tx:
            operations.issue_scan(tx, paper, row.pdf)
