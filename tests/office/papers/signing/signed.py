"""Takes a submitted paper through real signatures, made with test certificates, to its issue."""

from sqlalchemy import Engine, Row

from hub.auth.audit import ActingUser
from hub.clock import machine_time
from hub.settings import Settings
from office.papers.outgoing.operations import State, next_signer
from office.papers.signing.child_tasks import Occasion, sign_pdf
from office.papers.signing.keys.file import trial_key
from office.papers.signing.operations import Signing
from office.papers.signing.stamps import Holder
from tests.office.papers.outgoing.papers import row_of


def signed_and_issued(office: Engine, settings: Settings, paper: int, now: int = 0) -> Row:
    """Return the issued row. `check_pdf` calls its PDF `Verdict.TEST`, and `unchanged`."""
    now = now or machine_time()
    while (row := row_of(office, paper)).state != State.ISSUED:
        with office.connect() as connection:
            signer = next_signer(connection, paper)
        person, name = (signer.person, signer.name) if signer else ("C1", "Hội đồng nhân dân")
        signing = Signing(office, settings, ActingUser(person, ""), now)
        task, occasion = signing.task(paper, row.pdf), Occasion(Holder(name, True), now, settings)
        signing.commit(
            task, sign_pdf(signing.read(row.pdf), task.stamps, trial_key(name), occasion)
        )
    return row
