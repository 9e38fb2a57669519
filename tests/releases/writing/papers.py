"""Writes one council at each stage of signing: a folder for each stage, and a manifest.

Every stage begins with a copy of an earlier one, so a paper has the same id in all of them.
"""

import json
import shutil

from office.documents.operations import mark_paper_item
from office.documents.pipeline.erasure import FINISH_ERASING
from office.outgoing import operations
from office.outgoing.operations import State
from office.outgoing.recall import recall
from office.questioning_plan import secrecy
from tests.office.record.minutes.desk import write
from tests.releases.serving import served
from tests.releases.writing import agenda, matters, signing
from tests.releases.writing.kinds import list_kinds
from tests.releases.writing.sessions import (
    APPRAISAL_HELD,
    COMING,
    CURRENT,
    FIRST,
    HEARING,
    HEARING_HELD,
    SECOND_HELD,
    STANDING_HELD,
    add_sessions,
)

SECRET_ITEMS = {
    CURRENT: ("i17",),
    FIRST: ("plain",),
    SECOND_HELD: ("q", "normative", "ns"),
    COMING: ("q",),
    **dict.fromkeys((HEARING, STANDING_HELD, HEARING_HELD, APPRAISAL_HELD), ("1",)),
}
WITHHELD = (
    "appraisers",
    "topics_reports",
    "topics_programme",
    "question-ruling",
    "group-minutes",
    "hearing-plan",
    "ratification",
    "proceedings/",
    "minutes",
    "resolution/plain",
    "resolution/normative",
    "extract",
)


def write_papers(demo, folder):
    """Fill `folder`, beginning with a copy of the demonstration's data. Return the stages."""
    shutil.copytree(demo, folder / "draft")
    add_sessions(folder / "draft")
    with served(folder / "draft") as office:
        matters.prepare(office)
        items = agenda.place_items(office)
        drafts = {kind.name: (kind.page, kind.reader) for kind in list_kinds(office)}
    shutil.copytree(folder / "draft", folder / "submitted")
    with served(folder / "submitted") as office:
        papers = {kind.name: _submit(office, kind) for kind in list_kinds(office)}
        entries = [_entry(office, "submitted", *paper, drafts) for paper in papers.items()]
    blank = {"stage": "draft", "paper": None, "state": None, "subject": None}
    drafted = [entry | blank | {"path": drafts[entry["kind"]][0]} for entry in entries]
    entries = [entry for entry in drafted if entry["path"]] + entries
    for stage, (earlier, advance) in STAGES.items():
        shutil.copytree(folder / earlier, folder / stage)
        with served(folder / stage) as office:
            entries += [_entry(office, stage, *paper, drafts) for paper in advance(office, papers)]
            now = office.now
    manifest = {"now": now, "papers": entries, "items": items}
    (folder / "manifest.json").write_text(json.dumps(manifest, ensure_ascii=False, indent=1))
    return [folder / stage for stage in ("draft", "submitted", *STAGES)]


def _submit(office, kind):
    before = signing.newest_paper(office)
    kind.submit()
    assert signing.newest_paper(office) == before + 1, kind.name
    return before + 1


def _entry(office, stage, kind, paper, drafts):
    row, path = office.paper(paper), f"/office/outgoing/{paper}"
    entry = {"kind": kind, "stage": stage, "path": path, "title": row.title}
    entry |= {"subject": row.subject, "paper": paper, "state": row.state, "number": row.notation}
    return entry | {"reader": drafts[kind][1]}


def _sign_partly(office, papers):
    for kind, paper in papers.items():
        if signing.is_digital(office, paper) and len(signing.missing_signers(office, paper)) > 1:
            signing.sign(office, paper)
            yield kind, paper


def _sign(office, papers):
    for kind, paper in papers.items():
        if signing.is_digital(office, paper):
            for _ in signing.missing_signers(office, paper):
                signing.sign(office, paper)
            yield kind, paper


def _number(office, papers):
    """They are all signed in ink, and wait for their scans."""
    for kind, paper in papers.items():
        if office.paper(paper).state == State.SIGNING:
            signing.number(office, paper)
            yield kind, paper


def _issue(office, papers):
    for kind, paper in papers.items():
        signing.issue(office, paper)
        yield kind, paper


def _take_back(office, papers):
    for kind, paper in papers.items():
        with office.change() as tx:
            operations.give_back(tx, paper, "Cần sửa nơi nhận")
        yield kind, paper


def _annul(office, papers):
    for kind, paper in papers.items():
        _annul_one(office, paper)
        yield kind, paper


def _annul_one(office, paper):
    row = office.paper(paper)
    with office.change() as tx:
        recall(tx, row, "Ghi sai số liệu")


def _correct(office, papers):
    """Minutes and a body's papers get a correction. Any other is annulled and issued again."""
    page = f"/office/sessions/{SECOND_HELD}/minutes"
    assert write(office.clerk, "part:who", "I. THỜI GIAN VÀ THÀNH PHẦN", path=page).is_redirect
    matters.submit_minutes(office, SECOND_HELD)
    yield "minutes", _issue_newest(office)

    page = f"/office/meetings/{HEARING_HELD}/papers/correct-hearing"
    office.send(f"{page}?line=venue", f"{page}/line", text="Địa điểm: Phòng họp số 3.")
    office.send(page, f"{page}/submit", confirmed="1")
    yield "proceedings/hearing", _issue_newest(office)

    for kind in list_kinds(office):
        if kind.name in ("topics_call", "supervision/report"):
            _annul_one(office, papers[kind.name])
            office.send(f"{kind.page}/text", text="Đề nghị báo cáo trước ngày khai mạc.")
            kind.submit()
            yield kind.name, _issue_newest(office)


def _issue_newest(office):
    signing.issue(office, paper := signing.newest_paper(office))
    return paper


def secret_items(office):
    """Return the session and the id of each item that a paper in `WITHHELD` tells of."""
    drafted = (item for item in office.meeting(COMING).items.values() if "bán trú" in item.title)
    marked = [(session, item) for session, items in SECRET_ITEMS.items() for item in items]
    return [*marked, (COMING, next(drafted).id)]


def _withhold(office, papers):
    """Mark the items that papers tell of as state secrets."""
    for session, item in secret_items(office):
        meeting = office.meeting(session)
        with office.change() as tx:
            mark_paper_item(tx, session, meeting, item)
    office.work(secrecy.ERASE.name, FINISH_ERASING.name)
    return [(kind, paper) for kind, paper in papers.items() if kind.startswith(WITHHELD)]


STAGES = {
    "partly_signed": ("submitted", _sign_partly),
    "numbered": ("submitted", _number),
    "taken_back": ("partly_signed", _take_back),
    "withheld_unissued": ("partly_signed", _withhold),
    "signed": ("partly_signed", _sign),
    "issued": ("signed", _issue),
    "annulled": ("issued", _annul),
    "corrected": ("issued", _correct),
    "withheld": ("issued", _withhold),
}
