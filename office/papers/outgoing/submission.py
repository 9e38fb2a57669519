"""Enters a paper that is to be signed. Only `office.papers.paperwork` calls it.

`link` is the page it was submitted from, and `head` the digest of the session's journal that it
rests on.
"""

from msgspec import Struct, structs

from hub.errors import UserError
from office.kit.changes import Change
from office.papers.outgoing.operations import (
    State,
    active_edition,
    insert_paper,
    notify_next_signer,
)
from office.papers.outgoing.series import title_of
from office.papers.outgoing.tables import signers
from office.text.official.document import Signer


class Submission(Struct, frozen=True, kw_only=True):
    """A paper whose text is locked for signing. `pdf` and `docx` are digests of stored files."""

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
    """Enter a paper with its signers, notify the first of them, and return its id."""
    if active_edition(tx.connection, paper.subject):
        raise UserError("outgoing.already_submitted")
    values = structs.asdict(paper) | {"recipients": list(paper.recipients)}
    del values["signers"]
    state, signer = (State.SIGNING, paper.signers[-1].name) if paper.signers else (State.SIGNED, "")
    paper_id = insert_paper(tx, values | {"state": state, "owner": owner, "signer": signer})
    for paper_signer in paper.signers:
        tx.insert(signers, outgoing=paper_id, **structs.asdict(paper_signer))
    notify_next_signer(tx, paper_id, title_of(paper.series, paper.title))
    return paper_id
