"""Storing an act's text, and ranking its passages against a question."""

import unicodedata
from datetime import date

import pytest
from sqlalchemy import event, func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.kit.changes import change
from office.kit.jobs.queue import active_args
from office.kit.search.candidates import MAX_CANDIDATES
from office.library import texts
from office.library.indexing import LISTED, index_missing
from office.library.search.meaning import count_unencoded, encode_batch
from office.library.search.passages import prefer_in_force, search_passages
from office.library.search.provisions import rank_provisions
from office.library.sections import Section
from office.library.tables import passage_terms, passages, vectors
from office.library.texts import INDEX_REST, ActArgs, index_rest, load_text, store_text
from office.record.life.tables import entered
from office.similarity.process import MODEL_PROCESS
from office.similarity.questions import read_question
from tests.office.deadlines.test_upgrade import migrate_again
from tests.real_models import install_real_model

CLERK = ActingUser("C1", "")


def add(office, number, title, *articles):
    sections = [Section(str(n), f"Điều {n}. {it}".split("\n")) for n, it in enumerate(articles, 1)]
    with change(office, CLERK, 0) as tx:
        key = f"n{tx.insert(entered, title=title, notation=number)}"
        store_text(tx.connection, key, sections)
    return key


def ask(office, text, visible=LISTED, settings=None):
    with office.connect() as connection:
        return search_passages(connection, read_question(text), visible, settings, patient=True)


def places(*arguments, **options):
    return [(passage.act, passage.article) for passage in ask(*arguments, **options)]


@pytest.fixture
def library(office_db):
    add(
        office_db,
        "05/2024/NQ-HĐND",
        "Quy định mức học phí",
        "Đối tượng\nTrẻ em và học sinh của các trường công lập.",
        "Mức thu\n1. Trung học: 90.000 đồng một tháng.\n2. Mầm non: 60.000 đồng một tháng.",
    )
    add(
        office_db,
        "06/2024/NQ-HĐND",
        "Quy định lệ phí",
        "Cấp giấy chứng nhận quyền sử dụng đất: 25.000 đồng.",
        "Miễn cho thân nhân liệt sĩ có thẻ bảo hiểm y tế.",
        "Bãi bỏ Điều 2 Nghị quyết số 05/2024/NQ-HĐND.",
    )
    return office_db


@pytest.mark.both_databases
def test_a_question_finds_its_article_however_it_is_typed(library):
    question = "Cho hỏi học phí mầm non một tháng là bao nhiêu?"
    for text in (
        question,
        fold(question),
        question.upper(),
        unicodedata.normalize("NFD", question),
    ):
        best = ask(library, text)[0]
        assert (best.act, best.article, best.anchor, best.close) == ("n1", "2", "s1", True)
        assert best.quote == "2. Mầm non: 60.000 đồng một tháng."
    assert places(library, "làm sổ đỏ hết bao nhiêu")[0] == ("n2", "1")
    assert places(library, "BHYT") == places(library, "liệt sỹ") == [("n2", "2")]


@pytest.mark.both_databases
def test_numbers_and_quoted_phrases_come_first(library):
    for number in ("05/2024/NQ-HĐND", "5/2024", "nq05/2024/nq-hdnd", "nghị quyết số 5"):
        assert [act for act, _ in places(library, number)][:2] == ["n1", "n1"], number
    assert places(library, "Điều 2 Nghị quyết 05/2024/NQ-HĐND")[0] == ("n1", "2")
    assert places(library, 'học phí mầm non một tháng "thân nhân"')[0] == ("n2", "2")
    assert not any(passage.close for passage in ask(library, "mức học phí theo 99/2024/NQ-HĐND"))


@pytest.mark.both_databases
def test_nothing_fits(library):
    unrelated = ("Một con mèo ăn mấy con cá?", '"học phí đại học"', "99/2024/NQ-HĐND")
    for text in (*unrelated, "", "???", '" OR 1; --', "a\0b", "NEAR(x)", "xyz " * 900):
        assert places(library, text) == [], text


def test_an_ended_act_follows_its_successor_unless_it_is_named(office_db):
    old, new = (add(office_db, f"01/{year}/NQ-HĐND", "", "Hỗ trợ lúa.") for year in (2021, 2023))
    for text, first in ("hỗ trợ lúa", new), ("hỗ trợ lúa 01/2021", old):
        found = ask(office_db, text)
        assert prefer_in_force(found, {it for it in found if it.act == old})[0].act == first


def test_a_related_phrase_does_not_hide_words_that_nearly_every_passage_has(office_db):
    code = add(office_db, "", "Quản lý vườn ươm", *["Chủ vườn ươm phải tưới nước."] * 200)
    add(office_db, "", "Thiên tai", "Hỗ trợ giống cây trồng.")
    assert ask(office_db, "vườn ươm")[0].act == code


def test_diacritics_tell_words_apart(office_db):
    keys = [add(office_db, "", "", text) for text in ("Hỗ trợ dân quân.", "Hỗ trợ dân quận.")]
    assert [places(office_db, text)[0][0] for text in ("dân quân", "dân quận")] == keys
    assert [passage.close for passage in ask(office_db, "dân quân")] == [True, False]
    assert [passage.close for passage in ask(office_db, "trợ hỗ")] == [False, False]


@pytest.mark.both_databases
def test_hidden_passages_take_no_place_from_visible_ones(office_db, monkeypatch):
    monkeypatch.setattr("office.kit.search.candidates.MAX_CANDIDATES", 2)
    visible = add(office_db, "", "", "Hỗ trợ xây nhà.")
    add(office_db, "", "", *["Hỗ trợ xây nhà cho hộ nghèo."] * 12)
    question = "hỗ trợ xây nhà cho hộ nghèo"
    assert places(office_db, question, passages.c.act == visible) == [(visible, "1")]


@pytest.mark.both_databases
def test_a_question_costs_no_more_statements_for_more_results(office_db):
    def count_results_and_statements():
        statements = []
        with office_db.connect() as connection:
            event.listen(connection, "before_cursor_execute", lambda *_: statements.append(1))
            found = search_passages(connection, read_question("Ai được hỗ trợ xây nhà?"), LISTED)
            return len(rank_provisions(connection, found, date(2025, 1, 1))), len(statements)

    counts = []
    for numbers in range(1, 3), range(3, 16):
        for number in numbers:
            add(office_db, f"{number:02}/2024/NQ-HĐND", "", "Hộ nghèo được hỗ trợ xây nhà.")
        counts.append(count_results_and_statements())
    (few, first), (many, second) = counts
    assert (few, many) == (2, 15)
    assert first == second <= 13


@pytest.mark.both_databases
def test_postgres_reads_only_the_candidates_of_a_question(office_db):
    if office_db.dialect.name != "postgresql":
        pytest.skip("SQLite always looks rows up by their key")
    add(office_db, "", "", *["Hộ nghèo được hỗ trợ xây nhà."] * 120)
    with write(office_db) as connection:
        connection.exec_driver_sql(
            """INSERT INTO library_passage (act, section, annex, article, text)
            SELECT 'n2', section, 0, '', '' FROM generate_series(1, 20000) section"""
        )
        connection.exec_driver_sql("ANALYZE library_passage, library_passage_terms")
    rows_read = """SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables
        WHERE relid = 'library_passage'::regclass"""
    with office_db.connect() as connection:
        before = connection.exec_driver_sql(rows_read).scalar_one()
        assert search_passages(connection, read_question("hộ nghèo được hỗ trợ xây nhà"), LISTED)
        read = connection.exec_driver_sql(rows_read).scalar_one() - before
    assert 0 < read <= 2 * MAX_CANDIDATES


@pytest.mark.both_databases
def test_long_terms_leave_their_rows_at_an_upgrade_and_are_still_found(office_db):
    if office_db.dialect.name != "postgresql":
        pytest.skip("SQLite's index has the ids itself")
    with write(office_db) as connection:
        connection.exec_driver_sql("ALTER TABLE library_passage_terms RESET (toast_tuple_target)")
    text = " ".join(f"Hỗ trợ trồng rừng ở thôn {number}." for number in range(40))
    key = add(office_db, "", "", *[text] * 60)
    size = select(func.pg_relation_size(passage_terms.name))
    stored = select(passage_terms).order_by(passage_terms.c.id)
    with write(office_db) as connection:
        before, rows = connection.scalar(size), connection.execute(stored).all()
        migrate_again(connection, "library/0004_store_long_terms_apart")
        assert connection.scalar(size) < before / 3
        assert connection.execute(stored).all() == rows
    assert places(office_db, "trồng rừng")[0][0] == key


def test_a_long_article_is_stored_whole_and_found_once(office_db):
    clauses = [f"{n}. Hỗ trợ xi măng cho thôn thứ {n}." for n in range(1, 200)]
    key = add(office_db, "", "", "\n".join(["Mức", *clauses]))
    with office_db.connect() as connection:
        assert load_text(connection, key) == [Section("1", ["Điều 1. Mức", *clauses])]
    (found,) = ask(office_db, "xi măng cho thôn thứ 150")
    assert found.quote.startswith("150. ")


def test_the_index_follows_the_register(library):
    with change(library, CLERK, 0) as tx:
        tx.update(entered, 1, title="Khoản đóng góp")
        tx.delete(entered, 2)
    assert places(library, "đóng góp")[0][0] == "n1"
    assert places(library, '"học phí"') == []
    with library.connect() as connection:
        for table in (passages, passage_terms):
            assert connection.scalar(select(func.count()).select_from(table)) == 2


@pytest.mark.both_databases
def test_a_resolution_of_an_earlier_release_is_found_by_its_title(office_db):
    with write(office_db) as connection:
        connection.execute(entered.insert().values(title="Bảng giá đất", notation="07/NQ-HĐND"))
    index_missing(office_db)
    assert places(office_db, "gia dat") == [("n1", "")]


@pytest.mark.exhaustive
def test_the_model_finds_other_words_and_respects_rights(library, office_url, tmp_path, request):
    request.addfinalizer(MODEL_PROCESS.close)
    settings = Settings(data_dir=tmp_path, database_url=office_url)
    install_real_model(tmp_path, "similarity")
    key = add(library, "", "Phí thư viện", "Thẻ bạn đọc: 20.000 đồng.")
    question = "Mượn sách tốn bao nhiêu tiền?"
    assert places(library, question, settings=settings) == []
    assert count_unencoded(library, settings) == encode_batch(library, settings) == 6
    assert places(library, question, settings=settings)[0] == (key, "1")
    assert (key, "1") not in places(library, question, passages.c.act != key, settings)
    with change(library, CLERK, 0) as tx:
        tx.delete(entered, 3)
        assert tx.connection.scalar(select(func.count()).select_from(vectors)) == 5


@pytest.fixture
def long_act(office_db, monkeypatch):
    """An act of which one transaction indexes one article."""
    monkeypatch.setattr(texts, "BATCH_LENGTH", 1)
    return add(office_db, "91/2015/QH13", "Dân sự", "Giám hộ", "Thừa kế", "Cầm cố")


def queued(office):
    with office.connect() as connection:
        return active_args(connection, INDEX_REST)


@pytest.mark.both_databases
def test_a_job_indexes_the_rest_of_a_long_act(office_db, long_act):
    assert places(office_db, "giám hộ") == [(long_act, "1")]
    assert places(office_db, "cầm cố") == []
    assert queued(office_db) == [ActArgs(long_act)]
    index_rest(office_db, long_act)
    assert places(office_db, "cầm cố") == [(long_act, "3")]

    with change(office_db, CLERK, 0) as tx:
        tx.update(entered, int(long_act[1:]), title="Hàng hải")
    assert places(office_db, "cầm cố") == [(long_act, "3")]
    assert len(queued(office_db)) == 2
    index_rest(office_db, long_act)
    with office_db.connect() as connection:
        terms = connection.scalars(select(passage_terms.c.terms)).all()
    assert [("hang hai" in it, "dan su" in it) for it in terms] == [(True, False)] * 3


def test_a_short_act_needs_no_job(library, office_db):
    assert queued(office_db) == []


@pytest.mark.both_databases
def test_an_act_that_is_erased_while_it_is_indexed_leaves_no_terms(
    office_db, long_act, monkeypatch
):
    def erase_first(office):
        with write(office) as connection:
            texts.erase_act(connection, long_act)
        return write(office)

    monkeypatch.setattr(texts, "write", erase_first)
    index_rest(office_db, long_act)
    with office_db.connect() as connection:
        assert not connection.execute(select(passage_terms)).all()


def test_a_legal_term_raises_an_article_but_finds_none_by_itself(office_db):
    act = add(
        office_db,
        "57/2025/NQ-HĐND",
        "Quy định thực hiện vùng phát thải thấp",
        "Công bố vùng phát thải thấp\nCơ quan lập đề án công bố về vùng phát thải thấp.",
        "Các biện pháp\nPhát triển vận tải công cộng và trạm sạc. Xe mô tô, xe gắn máy sử dụng "
        "nhiên liệu hóa thạch bị cấm lưu thông trong vùng phát thải thấp theo khung giờ.",
    )
    question = "xe máy xăng có được đi vào vùng phát thải thấp không"
    for text in (question, fold(question)):
        assert places(office_db, text)[0] == (act, "2")
    assert places(office_db, "uống hai lon bia chạy xe máy bị phạt bao nhiêu") == []
