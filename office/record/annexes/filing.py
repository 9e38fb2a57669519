"""Files each decision's extract in the dossier of its item, once the minutes are issued."""

from __future__ import annotations

import hashlib
import io
import re
from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import Row, select

from hub.catalogue import text
from office.documents.filing import Facts, add_document, add_version, refuse_paper_item
from office.documents.pipeline.erasing import HUB
from office.documents.pipeline.starting import start_rendition
from office.documents.tables import documents
from office.kit.changes import change
from office.kit.files.content import save_file
from office.kit.jobs import Job, JobKind, enqueue
from office.official.files import official_pdf
from office.record.annexes.extracts import extract_of, file_name, source_of
from office.record.annexes.tables import extracts
from office.record.minutes.files import final_lines
from office.record.reading import account_in

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.kit.changes import Change
    from office.official.document import Official
    from office.record.account import Account, Decision

_MINUTES = re.compile(r"minutes:(\d+)(:correction:\d+)?")


def on_issue(c: Change, paper: Row[Any]) -> None:
    if found := _MINUTES.fullmatch(paper.subject):
        enqueue(c.connection, FILE_EXTRACTS, {"session": int(found[1])}, owner=paper.owner)


def _file_all(job: Job) -> None:
    session, language = job.args["session"], job.settings.language
    with job.office.connect() as connection:
        source = source_of(connection, session)
    if source.paper is None:  # annulled meanwhile
        return
    account = account_in(job.settings, job.office, session)
    lines = final_lines(job.settings, job.office, session, account)
    for number, decision in enumerate(account.decisions):
        job.progress(number, len(account.decisions))
        title = text(language, "annexes.extract_name", title=account.items[decision.item].title)
        facts = Facts(
            session=session,
            item=decision.item,
            title=title,
            day=source.paper.day,
            body=account.export.session.council,
        )
        _file(job, account, decision, extract_of(account, decision, lines, source, language), facts)


def _file(job: Job, account: Account, decision: Decision, paper: Official, facts: Facts) -> None:
    """Add a document, or a version of it if the words are not those that were filed last."""
    own = {"session": facts.session, "item": decision.item, "vote": decision.vote}
    digest = hashlib.sha256(msgspec.json.encode(paper.blocks)).hexdigest()
    with job.office.connect() as connection:
        if _is_filed(connection, own, digest):
            return
    kept = save_file(job.office, job.settings, io.BytesIO(official_pdf(paper)), job.now)
    with change(job.office, HUB, job.now) as c:
        job.require_lease(c.connection)
        refuse_paper_item(c, facts.session, facts.item)
        if _is_filed(c.connection, own, digest):
            return
        rendition = start_rendition(c.connection, kept, f"{file_name(account, decision)}.pdf", None)
        earlier = c.connection.scalar(
            extracts.delete().filter_by(**own).returning(extracts.c.document)
        )
        if document := c.connection.scalar(select(documents.c.id).filter_by(id=earlier)):
            add_version(c, document, rendition, text(paper.language, "annexes.extract_again"))
        else:
            document, _ = add_document(c, facts, rendition)
        c.connection.execute(extracts.insert().values(document=document, digest=digest, **own))


def _is_filed(connection: Connection, own: dict[str, Any], digest: str) -> bool:
    return bool(connection.scalar(select(extracts.c.id).filter_by(digest=digest, **own)))


FILE_EXTRACTS = JobKind("annexes.file_extracts", _file_all, quiet=True)
