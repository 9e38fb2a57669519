"""A whole sentence finds the pages that have only some of its words."""

import pytest

from hub.settings import Settings
from tests.office.sessions.documents.fulltext.helpers import found
from tests.office.sessions.documents.papers import Papers


@pytest.mark.both_databases
def test_a_question_ranks_the_pages_that_the_reader_may_see(office_db, tmp_path):
    shelf = Papers(office_db, Settings(data_dir=tmp_path))
    answer = "Vốn sửa đê sông Trầm là 12 tỷ đồng"
    report = shelf.add(["Mở đầu", answer, "Đê sông Trầm bị sạt"])
    shelf.add([answer], to=["A2"])
    shelf.add([answer], issued=False)
    later = shelf.add([answer], session=2)
    question = "Tỉnh dành bao nhiêu vốn sửa đê sông Trầm?"
    assert found(shelf, question, sessions=(1,)) == [(report, 2), (report, 3)]
    assert found(shelf, question, sessions=(2,)) == [(later, 1)]
    assert found(shelf, f'{question} "bị sạt"')[0] == (report, 3)
    assert found(shelf, "Bao giờ thì có tàu điện ngầm?") == []
