"""The shared petitions go through every page, from a bare file to their published totals."""

import csv
import io
import json
import re
from collections import Counter, defaultdict
from datetime import date, timedelta
from html import unescape
from urllib.parse import urlencode

import pytest
from openpyxl import load_workbook

from office.casework.petitions.likeness.jobs import sweep
from office.casework.petitions.tables import answers, petitions
from office.kit.tabular.cells import format_value
from tests.hub.auth.hall import CLERK, SON
from tests.nghitruong.cli.typed import asked, done
from tests.office.casework.petitions.importing.files import as_csv
from tests.office.casework.petitions.report.helpers import RESULTS
from tests.office.casework.petitions.sending.desk import HEALTH, Desk
from tests.office.forms import filled
from tests.office.kit.files.sending import PDF
from tests.office.sessions.session.reading.office_files import real

HOME = "/office/petitions"
# There are no districts now: what was theirs goes to the communes' level.
LEVELS = {"Cấp tỉnh": "province", "Cấp huyện": "commune", "Trung ương": "central"}
# What the file calls only passed on gets no answer, and so has no result.
LABELS = {"Cấp huyện": "Cấp xã"} | {it: label for it, (_, label) in RESULTS.items()}
NO_RESULT = "Chưa có kết quả"
COLUMNS = {"field": "linh_vuc", "level": "cap_tham_quyen", "body": "co_quan_giai_quyet"}
SHEETS = {"field": "Theo lĩnh vực", "level": "Theo thẩm quyền", "body": "Theo cơ quan"}


def bring_in(desk, lines):
    """Import the bare lines, and return them by the id of their petition."""
    clerk, days = desk.clerk, [date.fromisoformat(it["ngay_nhan"]) for it in lines]
    later, kept = desk.today - max(days), ("ma", "dot", "ky_hop", "huyen", "xa", "noi_dung")
    rows = [[*map(it.get, kept), day + later] for it, day in zip(lines, days, strict=True)]
    clerk.open(path := f"{HOME}/import")
    preview = clerk.follow(clerk.hand_in(path, "kn.csv", as_csv([(*kept, "ngay_nhan"), *rows])))
    waiting = clerk.follow(clerk.fill_in(preview))
    desk.house.work()
    clerk.open(waiting)
    assert f"Đã thêm {len(lines)} kiến nghị" in clerk.text()
    assert set(desk.house.rows(petitions, "state", *COLUMNS)) == {("received", "", "", "")}
    by_code = {it["ma"]: it for it in lines}
    return {id: by_code[code] for id, code in desk.house.rows(petitions, "id", "reference")}


def add_fields(clerk, names):
    for name in names:
        clerk.open("/office/fields")
        if name not in clerk.text():
            clerk.open(path := "/office/fields/new")
            clerk.follow(clerk.fill_in(path, name=name))


def judge_pairs(desk, lines):
    """Merge the flagged pairs and part the others; return each merged one with its head."""
    clerk, merged, path = desk.clerk, {}, f"{HOME}/duplicates?skip=0"
    sweep(desk.house.office)
    clerk.open(path)
    while 'id="verdict"' in clerk.page:
        one, other = (int(filled(clerk.page, path)[it]) for it in ("one", "other"))
        act = "merged" if lines[one]["trung_voi"] == lines[other]["ma"] else "apart"
        assert f'value="{act}"' in clerk.page
        clerk.follow(clerk.fill_in(path, act=act))
        merged |= {one: other} if act == "merged" else {}
    return merged


def classify(clerk, lines):
    """Work through the pile, and return how often no suggestion had to be changed."""
    accepted = 0
    clerk.open(f"{HOME}/triage")
    for id, line in lines.items():
        right = {name: line[column] for name, column in COLUMNS.items()}
        right["level"], path = LEVELS[right["level"]], f"{HOME}/{id}/triage"
        if "level" not in filled(clerk.page, path):  # choosing one brings its suggested body
            clerk.fill_in(path, level=right["level"])
        shown = filled(clerk.page, path)
        assert f'<option value="{right["field"]}"' in clerk.page
        changed = {name: value for name, value in right.items() if shown[name] != value}
        clerk.follow(clerk.fill_in(path, **changed))
        accepted += not changed
    assert "Không còn kiến nghị nào" in clerk.text()
    return accepted


def answer(desk, official, id, line, due):
    own, claim = line["co_quan_giai_quyet"] == HEALTH, RESULTS[line["trang_thai"]][0]
    who, path = (official, f"/office/answers/{id}") if own else (desk.clerk, f"{HOME}/{id}/answer")
    said = {"text": f"Trả lời kiến nghị {line['ma']}.", "claim": claim, "act": "send"}
    said |= {} if own else {"day": format_value(desk.today)}
    said |= {"claim_due": due} if claim == "in_progress" else {}
    said |= {"claim_reason": "Chưa có vốn."} if claim == "not_resolved" else {}
    who.open(path)
    if claim == "resolved":
        sent = who.hand_in(path, "bien-ban.pdf", PDF, **said)
    else:
        sent = who.fill_in(path, **said)
    assert sent.status_code == 303, who.text()


def settle(desk, lines):
    """Classify, send, answer and evaluate; return how many guesses were accepted."""
    clerk, official, letters = desk.clerk, desk.official(), defaultdict(list)
    accepted, due = classify(clerk, lines), format_value(desk.today + timedelta(days=90))
    for id, line in lines.items():
        letters[line["dot"], line["co_quan_giai_quyet"]].append(id)
    for ids in letters.values():
        desk.send(*ids)
    answered = {id: it for id, it in lines.items() if it["trang_thai"] in RESULTS}
    for id, line in answered.items():
        answer(desk, official, id, line, due)
    for id, line in answered.items():
        clerk.open(path := f"{HOME}/{id}/evaluate")
        sent = clerk.fill_in(path, result=RESULTS[line["trang_thai"]][0], result_due=due)
        assert sent.status_code == 303, clerk.text()
    return accepted


def wanted(batch, merged):
    """Return the totals of a batch in the report's words, less those of the merged lines."""
    known, totals = batch["derived"] | batch["published"], {}
    for name, column in (COLUMNS | {"status": "trang_thai"}).items():
        left = Counter(known[f"by_{name}"]) - Counter(it[column] for it in merged)
        totals[name] = Counter()
        for label, count in left.items():
            totals[name][LABELS.get(label, NO_RESULT if name == "status" else label)] += count
    return known["total"], totals


def on_page(clerk, query):
    """Return the page's lines with their totals, and the figures of its panels."""
    page = unescape(clerk.open(f"{HOME}/report?{query}").text)
    rows = re.findall(r'<th scope="row">([^<]+)</th>.*?data-count="(\d+)"', page)
    tally = re.findall(r"<dt>([^<]+)</dt><dd><[^>]+>(\d+)<", page)
    return {it: int(n) for it, n in rows[:-1]}, {it: int(n) for it, n in tally}


def check_report(clerk, folder, round, batch, merged):
    (received, totals), query = wanted(batch, merged), urlencode({"round": round})
    counted = received - len(merged)
    sums = {"Đã tiếp nhận": received, "Trừ: gộp vào kiến nghị khác": len(merged)}
    sums |= {"Tổng số kiến nghị": counted, "Chưa chuyển": 0}
    sums |= {"Được trả lời": counted - totals["status"][NO_RESULT]}
    sums |= {"Đã giải quyết xong": totals["status"]["Đã giải quyết xong"]}
    told = asked("petitions", "report", "--json", "--data", folder, "--round", round)
    shell = json.loads(done(told))
    assert (shell["total"], shell["by_result"]) == (counted, totals["status"])
    book = load_workbook(io.BytesIO(clerk.open(f"{HOME}/report/file?kind=xlsx&{query}").content))
    assert sums.items() <= {it[0]: it[1] for it in book["Tổng hợp"].values}.items()
    for name, sheet in SHEETS.items():
        heads, *rows, last = book[sheet].iter_rows(3, values_only=True)
        shown, tally = on_page(clerk, f"by={name}&{query}")
        assert shell[f"by_{name}"] == shown == {it[0]: it[1] for it in rows} == totals[name], name
        assert {it: n for it, n in zip(heads[2:], last[2:], strict=True) if n} == totals["status"]
        assert sums.items() <= tally.items()


@pytest.mark.long
@pytest.mark.timeout(900)
@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_a_bare_file_comes_to_its_published_totals(backoffice, tmp_path):
    desk, expected = Desk(backoffice), json.loads(real("petitions.expected.json"))
    read = list(csv.DictReader(real("petitions.csv").decode("utf-8-sig").splitlines()))
    clerk, lines = desk.clerk, bring_in(desk, read)
    assert len(lines) == expected["rows"]

    def check_reports(merged):
        for name, round in {it["dot"]: it["ky_hop"] for it in read}.items():
            own = [lines[id] for id in merged if lines[id]["dot"] == name]
            check_report(clerk, tmp_path, round, expected["batches"][name], own)

    add_fields(clerk, sorted({it["linh_vuc"] for it in read}))
    merged = judge_pairs(desk, lines)
    found = [[lines[head]["ma"], lines[id]["ma"]] for id, head in sorted(merged.items())]
    assert found == expected["near_duplicates"]
    accepted = settle(desk, {id: it for id, it in lines.items() if id not in merged})
    assert accepted >= len(lines) / 4
    assert set(backoffice.rows(answers, "owner")) == {(SON,), (CLERK,)}
    check_reports(merged)

    for id, head in merged.items():
        clerk.open(path := f"{HOME}/{id}/compare/{head}")
        clerk.follow(clerk.fill_in(path, act="unmerged"))
    settle(desk, {id: lines[id] for id in sorted(merged)})
    check_reports(())
