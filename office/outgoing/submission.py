"""Enters a paper that is to be signed. Only `office.paperwork` calls it."""

from msgspec import Struct, structs

from hub.errors import UserError
from office.kit.changes import Change
from office.official.document import Signer
from office.outgoing.operations import State, active_edition, insert_paper, notify_next_signer
from office.outgoing.series import title_of
from office.outgoing.tables import signers


class Submission(Struct, frozen=True, kw_only=True):
    """A locked paper; `pdf` and `docx` are digests of kept files."""

    subject: str
    series: str
    title: str
    place: str
    link: str
    pdf: str
    signers: tuple[Signer, ...]
    docx: str | None = None
    session: int | None = None
    head: str = ""
    recipients: tuple[str, ...] = ()


def submit(tx: Change, paper: Submission, owner: str) -> int:
    if active_edition(tx.connection, paper.subject):
        raise UserError("outgoing.already_submitted")
    values = structs.asdict(paper) | {"recipients": list(paper.recipients)}
    del values["signers"]
    state, signer = (State.SIGNING, paper.signers[-1].name) if paper.signers else (State.SIGNED, "")
    result = insert_paper(tx, values | {"state": state, "owner": owner, "signer": signer})
    for entry in paper.signers:
        tx.insert(signers, outgoing=result, **structs.asdict(entry))
    notify_next_signer(tx, result, title_of(paper.series, paper.title))
    return result
