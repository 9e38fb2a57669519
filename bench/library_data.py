"""The texts and questions of the library's benchmark, and plain BM25 to compare with."""

import csv
import json
import lzma
import re
import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from itertools import product
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

from sqlalchemy import Column, ColumnElement, Engine, Integer, Text, cast, func, literal, select

from db.engine import write
from office.decisions.library.tables import PASSAGES_FULL_TEXT, passage_terms, passages
from office.decisions.record.life.tables import entered, links

DATA = Path(__file__).with_name("data")
ACT_LENGTHS = (2000, 3000, 4000, 5000, 8000, 20_000)  # characters, much as in the real resolutions
_PATIENT = "SET LOCAL statement_timeout = '40min'"

Place = tuple[str, str]  # a file's name without its extension, and an article


class Question(NamedTuple):
    text: str
    files: list[str]
    article: str = ""  # empty if any will do

    def is_answered_by(self, place: Place) -> bool:
        return place[0] in self.files and self.article in ("", place[1])


class PlainBm25:
    """SQLite's own ranking of the articles that have any word of the question.

    It does better with diacritics, so only a question without them is asked of folded text.
    """

    def __init__(self, articles: Iterable[tuple[str, str, str]]) -> None:
        self._db = sqlite3.connect(":memory:")
        for table, remove in ("written", 0), ("folded", 2):
            self._db.execute(
                f"CREATE VIRTUAL TABLE {table} USING fts5(file UNINDEXED, article UNINDEXED, text,"
                f" tokenize = 'unicode61 remove_diacritics {remove}')"
            )
        for file, article, text in articles:
            self._db.execute("INSERT INTO written VALUES (?, ?, ?)", (file, article, text))
            folded = text.lower().replace("đ", "d")
            self._db.execute("INSERT INTO folded VALUES (?, ?, ?)", (file, article, folded))

    def __call__(self, question: str) -> list[Place]:
        words = " OR ".join(f'"{word}"' for word in re.findall(r"\w+", question))
        query = "SELECT file, article FROM {0} WHERE {0} MATCH ? ORDER BY rank LIMIT 20"
        table = "folded" if words.isascii() else "written"
        return self._db.execute(query.format(table), [words]).fetchall()


def read_table(name: str) -> Iterator[dict[str, str]]:
    lines = (DATA / name).read_text("utf-8").splitlines()
    delimiter = "\t" if name.endswith(".tsv") else ","
    return csv.DictReader((line for line in lines if not line.startswith("#")), delimiter=delimiter)


def everyday_questions() -> dict[str, list[Question]]:
    sets: dict[str, list[Question]] = {}
    for row in read_table("library_questions.tsv"):
        name = row["set"] + ("_unanswerable" if row["files"] == "-" else "")
        sets.setdefault(name, []).append(Question(row["question"], row["files"].split(",")))
    return sets


def alqac_questions(source: Path) -> list[Question]:
    return [
        Question(row["text"], [article["law_id"]], article["article_id"])
        for row in json.loads((source / "alqac/verified_train.json").read_bytes())
        for article in row["relevant_articles"]
    ]


def write_laws(source: Path, folder: Path) -> Path:
    """Write each of ALQAC's laws as a text file."""
    folder.mkdir()
    for law in _laws(source):
        articles = (f"Điều {article['id']}. {article['text']}" for article in law["articles"])
        (folder / f"{law['id']}.txt").write_text("\n\n".join([law["id"], *articles]), "utf-8")
    return folder


def write_acts(source: Path, folder: Path, numbers: range) -> Path:
    """Write made-up resolutions of ALQAC's articles. Each third one replaces an earlier one."""
    folder.mkdir()
    articles = [article["text"] for law in _laws(source) for article in law["articles"]]
    for number in numbers:
        random = Random(number)
        length, texts = random.choice(ACT_LENGTHS), list[str]()
        while sum(map(len, texts)) < length:
            texts.append(random.choice(articles))
        if number and not number % 3:
            texts.append(f"Nghị quyết này thay thế Nghị quyết số {act_number(number - 2)}.")
        paragraphs = [
            "HỘI ĐỒNG NHÂN DÂN TỈNH AN HÒA",
            f"Số: {act_number(number)}",
            f"An Hòa, ngày 10 tháng 7 năm {act_number(number).split('/')[1]}",
            "NGHỊ QUYẾT",
            f"Về {texts[0].splitlines()[0][:150].lower()}",
            "QUYẾT NGHỊ:",
            *(f"Điều {article}. {text}" for article, text in enumerate(texts, 1)),
        ]
        (folder / f"{number:05}.txt").write_text("\n\n".join(paragraphs), "utf-8")
    return folder


@contextmanager
def indexed_afterwards(office: Engine) -> Iterator[None]:
    """Build PostgreSQL's full-text index after the block, which is quicker than row by row."""
    if office.dialect.name != "postgresql":
        yield
        return
    with write(office) as connection:
        definition = func.pg_get_indexdef(func.to_regclass(PASSAGES_FULL_TEXT))
        create_index = connection.execute(select(definition)).scalar_one()
        connection.exec_driver_sql(f"DROP INDEX {PASSAGES_FULL_TEXT}")
    yield
    with write(office) as connection:
        connection.exec_driver_sql(_PATIENT)
        connection.exec_driver_sql(create_index)
        connection.exec_driver_sql("ANALYZE")


def copy_acts(office: Engine, copies: int) -> None:
    """Copy all acts to further provinces, which is much quicker than importing as many."""
    with write(office) as connection:
        if office.dialect.name == "postgresql":
            connection.exec_driver_sql(_PATIENT)
        last = {
            table: connection.execute(select(func.max(table.c.id))).scalar_one()
            for table in (entered, links, passages, passage_terms)
        }
        for copy, table in product(range(1, copies + 1), last):
            columns = [_copied(column, copy, last[table], last[entered]) for column in table.c]
            rows = select(*columns).where(table.c.id <= last[table])
            connection.execute(table.insert().from_select(list(table.c), rows))


def _copied(column: Column[Any], copy: int, last_id: int, last_act: int) -> ColumnElement[Any]:
    if column.name == "id":
        return column + copy * last_id
    if column.name in ("act", "resolution"):
        return literal("n") + cast(cast(func.substr(column, 2), Integer) + copy * last_act, Text)
    if column.table is entered and column.name in ("issuer", "text_digest"):
        return column + f" {copy}"
    return column


def act_number(number: int) -> str:
    return f"{number % 500 + 1:02}/{2005 + number // 500}/NQ-HĐND"


def _laws(source: Path) -> Any:
    return json.loads(lzma.decompress((source / "alqac/law.json.xz").read_bytes()))
