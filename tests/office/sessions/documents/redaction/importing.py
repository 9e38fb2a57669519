"""Issues real files, as today's pipeline makes them or as an earlier release left them."""

from io import BytesIO

from db.engine import write
from hub.clock import machine_time
from office.kit.files.content import save_file
from office.sessions.documents.operations import Facts, add_document, issue
from office.sessions.documents.pipeline.queue import RENDER
from office.sessions.documents.tables import renditions, versions
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.pipeline.mill import Mill


def issue_file(papers, content, title="Báo cáo giải quyết đơn"):
    rendition = Mill(papers.office, papers.settings).start(content)
    work_off(papers, RENDER)
    with papers.change() as tx:
        _, version = add_document(tx, Facts(session=1, title=title), rendition)
        issue(tx, version)
    return version


def issue_uncleaned(papers, pdf, title, source=None):
    version = papers.add(["Bao cao"], title=title)
    files = {
        name: save_file(papers.office, papers.settings, BytesIO(content), machine_time())
        for name, content in (("pdf", pdf), ("source", source or pdf))
    }
    with write(papers.office) as connection:
        own = renditions.update().filter_by(id=rendition_of(papers, version).id)
        connection.execute(own.values(files))
    return version


def rendition_of(papers, version):
    mill = Mill(papers.office, papers.settings)
    return mill.row(mill.rows(versions, id=version)[0].rendition)
