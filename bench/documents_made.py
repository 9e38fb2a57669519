"""Made-up documents for the bench, of the sentences that the product's own screens say."""

import io
import sys
from collections import defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from functools import cache
from itertools import chain, pairwise
from operator import itemgetter
from random import Random

from fpdf import FPDF
from PIL import Image
from sqlalchemy import Connection, Engine, Table

from db.engine import write
from db.postgres import copy_in
from hub.catalogue import catalogue
from office.kit.pdf import A4PdfWriter
from office.kit.search.index import index
from office.kit.search.rules import GAP, JOINT, terms_of
from office.sessions.documents.fulltext.tables import PAGES_FULL_TEXT, page_terms
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, pages, renditions, versions

type _Rows = dict[Table, list[dict[str, object]]]

SENTENCES_A_PAGE, PAGES, DOCUMENTS_A_SESSION = 30, 20, 100
BODIES = ("UBND tỉnh", "Sở Tài chính", "Ban Pháp chế", "Sở Y tế", "Thường trực HĐND")
_RENDITION = {"name": "bao-cao.pdf", "state": "ready", "pages": PAGES}
_PAGE = {"width": 1, "height": 1, "scanned": False, "paragraphs": []}
_VERSION = {"number": 1, "state": State.ISSUED, "author": "", "added_at": 0, "reason": ""}


@cache
def sentences() -> list[str]:
    said = catalogue("vi").values()
    return sorted(
        {value for value in said if len(value) > 40 and value[-1] == "." and "{" not in value}
    )


def page_text(chance: Random) -> str:
    return "\n".join(chance.choices(sentences(), k=SENTENCES_A_PAGE))


def text_pdf(count: int) -> bytes:
    """Return a PDF with so many pages of text."""
    paper, chance = A4PdfWriter("vi", "Báo cáo", 0), Random(1)
    for _ in range(count):
        paper.add_page()
        paper.write_in("serif", 12)
        paper.multi_cell(0, 6, page_text(chance).replace("\n", " ")[:2400])
    return paper.done()


def scan_pdf(count: int) -> bytes:
    """Return a PDF of so many colour scans of some 0.9 MB each, without any text."""
    import pypdfium2

    scan, typed = FPDF(), pypdfium2.PdfDocument(text_pdf(count))
    for page in typed:
        picture = page.render(scale=300 / 72).to_pil().convert("RGB")
        grain = Image.effect_noise(picture.size, 12).convert("RGB")
        Image.blend(picture, grain, 0.12).save(content := io.BytesIO(), "JPEG", quality=77)
        scan.add_page()
        scan.image(content, 0, 0, 210, 297)
    typed.close()
    return bytes(scan.output())


def fill_archive(office: Engine, count: int, picture: str) -> None:
    """Store and index so many issued documents. All pages share one picture."""
    chance = Random(2)
    for first in range(0, count, DOCUMENTS_A_SESSION):
        with write(office) as connection:
            for number in range(first, min(count, first + DOCUMENTS_A_SESSION)):
                _store(connection, chance, number, picture)
        print(f"indexed {number + 1} of {count} documents", end="\r", file=sys.stderr)


def _store(connection: Connection, chance: Random, number: int, picture: str) -> None:
    new = renditions.insert().values(_RENDITION)
    rendition = connection.scalar(new.returning(renditions.c.id))
    same = {"rendition": rendition, **_PAGE}
    result = pages.insert().values(picture=picture, thumbnail=picture, **same).returning(pages.c.id)
    own = [{"number": page + 1, "text": page_text(chance)} for page in range(PAGES)]
    for id in connection.scalars(result, own).all():
        index(connection, pages, id)
    filed = documents.insert().values(_facts(chance, number)).returning(documents.c.id)
    index(connection, documents, document := connection.scalar(filed))
    connection.execute(versions.insert().values(document=document, rendition=rendition, **_VERSION))


def _facts(chance: Random, number: int) -> dict[str, object]:
    session = number // DOCUMENTS_A_SESSION + 1
    return {
        "session": session,
        "item": str(number % 30),
        "kind": chance.choice(list(Kind)),
        "number": f"{number + 1}/TTr-UBND",
        "day": date(2010, 1, 1) + timedelta(days=60 * session),
        "title": chance.choice(sentences()),
        "body": chance.choice(BODIES),
    }


def load_archive(offices: Sequence[Engine], count: int, picture: str) -> None:
    """Put the same rows as `fill_archive` into empty archives, and index the pages at the end."""
    chance, rebuilds = Random(2), [_drop_page_index(office) for office in offices]
    for first in range(0, count, DOCUMENTS_A_SESSION):
        rows = _rows(chance, range(first, min(count, first + DOCUMENTS_A_SESSION)), picture)
        for office in offices:
            _insert(office, rows)
        print(f"stored {first} of {count} documents", end="\r", file=sys.stderr)
    with ThreadPoolExecutor() as pool:
        list(pool.map(_run, offices, rebuilds))


def _drop_page_index(office: Engine) -> list[str]:
    """Stop indexing pages, and return the statements that make up for it."""
    name = PAGES_FULL_TEXT
    with write(office) as connection:
        run = connection.exec_driver_sql
        if connection.dialect.name == "sqlite":
            trigger = run(f"SELECT sql FROM sqlite_master WHERE name = '{name}_insert'").one()
            run(f"DROP TRIGGER {name}_insert")
            return [f"INSERT INTO {name}({name}) VALUES ('rebuild')", *trigger]
        definition = run(f"SELECT pg_get_indexdef('{name}'::regclass)").one()
        run(f"DROP INDEX {name}")
        return ["SET LOCAL statement_timeout = 0", *definition]


def _run(office: Engine, statements: list[str]) -> None:
    with write(office) as connection:
        for statement in statements:
            connection.exec_driver_sql(statement)


def _rows(chance: Random, numbers: range, picture: str) -> _Rows:
    rows: _Rows = defaultdict(list)
    for number in numbers:
        id = number + 1
        rows[renditions].append({"id": id, **_RENDITION})
        for page in range(1, PAGES + 1):
            key, text = {"id": number * PAGES + page, "rendition": id}, page_text(chance)
            shown = {"number": page, "text": text, "picture": picture, "thumbnail": picture}
            rows[pages].append(key | shown | _PAGE)
            rows[page_terms].append(key | {"terms": _terms_by_sentence(text)})
        rows[documents].append({"id": id, **_facts(chance, number)})
        rows[versions].append({"id": id, "document": id, "rendition": id, **_VERSION})
    return rows


def _insert(office: Engine, rows: _Rows) -> None:
    with write(office) as connection:
        for table, values in rows.items():
            if connection.dialect.name == "postgresql" and table in (pages, page_terms):
                copy_in(connection, table, map(itemgetter(*table.c.keys()), values))
            else:
                connection.execute(table.insert(), values)
        for document in rows[documents]:
            index(connection, documents, document["id"])


def _terms_by_sentence(page: str) -> str:
    """Return what `page_terms_of` does, but analyse each distinct sentence only once."""
    words, accented, pairs = zip(*map(_analysed, page.split("\n")), strict=True)
    across = [f"{one[-1]}{JOINT}{other[0]}" for one, other in pairwise(filter(None, words))]
    distinct = sorted({*chain(*accented)}) + sorted({*across, *chain(*pairs)})
    return " ".join(["", GAP, *chain(*words), GAP, *distinct, ""])


@cache
def _analysed(sentence: str) -> tuple[list[str], list[str], list[str]]:
    _, words, accented = (part.split() for part in terms_of("", sentence).split(GAP))
    return words, accented, [JOINT.join(pair) for pair in pairwise(words)]
