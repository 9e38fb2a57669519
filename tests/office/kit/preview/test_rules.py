"""Forms become decisions, and rows piles, for an import that is no session's."""

from msgspec.structs import replace

from office.kit.preview.rules import Labels, apply_form, layouts_to_save, prune_decisions
from office.kit.preview.view import PAGE, View, return_query
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import (
    SKIP,
    Choice,
    Decisions,
    Question,
    Review,
    SeenColumn,
    SeenRow,
    SeenTable,
)

LABELS = Labels({"petitions": "Kiến nghị"}, {"petitions": {"text": "Nội dung", "place": "Nơi"}})
COLUMN = SeenColumn("c", "A", "Việc", "text", "")
TABLE = SeenTable(
    id="t", sheet="S", row=1, table="petitions", columns=(COLUMN,), count=1, signature="s"
)
ROWS = tuple(
    SeenRow(id=f"r{at}", sheet="S", row=at, table="petitions", cells={}) for at in range(57)
)
ASKED = Question(id="q", key="", choices=(Choice("yes", ""), Choice("no", "")), at="r56")
REVIEW = Review(tables=(TABLE,), rows=ROWS, questions=(ASKED,))
MADE = Decisions(answers={"c": "place", "r1": SKIP}, cells={"r1": {"text": "Kè"}})


def test_only_what_differs_from_the_page_and_can_be_is_decided() -> None:
    form = {"answer:q": "yes", "was:answer:q": "yes", "is:c": "colour", "do": "skip:none"}
    form |= {"cell:text:r1": "a  b", "was:cell:text:r1": "a b", "cell:colour:r1": "x"}
    assert apply_form(MADE, form, REVIEW, LABELS) == MADE
    after = apply_form(MADE, form | {"answer:q": "no", "cell:text:r1": ""}, REVIEW, LABELS)
    assert (after.answers["q"], after.cells) == ("no", {"r1": {"text": ""}})


def test_decisions_go_with_what_they_were_about() -> None:
    form = {"is:t": SKIP, "do": "undo:r1"}
    assert apply_form(MADE, form, REVIEW, LABELS) == Decisions(answers={"t": SKIP})
    assert prune_decisions(MADE, replace(REVIEW, rows=())) == Decisions(answers={"c": "place"})


def test_only_settled_and_unambiguous_layouts_are_learnt() -> None:
    kept = {"s": TABLE.layout()}
    assert layouts_to_save(REVIEW, Decisions(answers={"r1": SKIP})) == {}
    assert layouts_to_save(REVIEW, MADE) == kept
    assert (
        layouts_to_save(replace(REVIEW, questions=(replace(ASKED, id="t"),)), Decisions()) == kept
    )
    assert layouts_to_save(Review(tables=(TABLE, replace(TABLE, id="old", table=SKIP))), MADE) == {}


def test_forgetting_spares_the_layouts_of_other_files() -> None:
    known = Decisions(layouts=dict.fromkeys(("s", "other"), TABLE.layout()))
    review = Review(tables=(replace(TABLE, remembered=True),))
    assert list(apply_form(known, {"do": "forget:"}, review, LABELS).layouts) == ["other"]


def test_like_warnings_are_one_remark_and_rows_come_in_pages() -> None:
    problems = [Problem(key="office.import.name_short", at=row.id) for row in ROWS]
    view = View(REVIEW, problems, MADE, LABELS, {"tab": "ready", "page": "2"})
    assert (view.piles.warnings, view.listed) == ([problems], list(ROWS[PAGE:-1]))


def test_no_question_is_out_of_sight() -> None:
    problems = [Problem(key="office.import.missing", at=row.id) for row in ROWS[:-1]]
    view = View(REVIEW, problems, MADE, LABELS, {})
    assert (view.tab, view.matters()[PAGE].questions) == ("look", [ASKED])
    assert return_query({"do": "tab:left"}, REVIEW, REVIEW) == "?tab=left#rows"
    assert return_query({"do": "tab:left"}, Review(), REVIEW) == "?tab=look#rows"
