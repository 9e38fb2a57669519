"""The archive that is loaded in bulk is the one that the product would have indexed."""

import io
from pathlib import Path

from sqlalchemy import Engine, true

from bench.documents_made import PAGES, fill_archive, load_archive
from db.engine import OFFICE_FILE
from hub.settings import Settings
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from office.kit.search.rules import parse
from office.kit.search.tables import search_terms
from office.sessions.documents.fulltext.search import Filters, find
from office.sessions.documents.fulltext.tables import page_terms
from office.sessions.documents.tables import documents, pages, renditions, versions
from tests.support.migrated import lay_out


def contents(office: Engine) -> list[object]:
    tables = renditions, pages, page_terms, documents, versions, search_terms
    with office.connect() as connection:
        rows = [connection.execute(table.select().order_by(table.c.id)).all() for table in tables]
        found = find(connection, parse("không"), true(), Filters())
    assert len(found.places) > PAGES
    return [*rows, found]


def test_loading_stores_and_finds_the_same_as_filling(office_db: Engine, tmp_path: Path) -> None:
    (folder := tmp_path / "filled").mkdir()
    lay_out(folder / OFFICE_FILE)
    filled = open_office(folder)
    for office in (filled, office_db):
        picture = save_file(office, Settings(data_dir=tmp_path), io.BytesIO(b"RIFF"), 0)
    fill_archive(filled, 2, picture)
    load_archive([office_db], 2, picture)
    assert contents(office_db) == contents(filled)
    filled.dispose()
