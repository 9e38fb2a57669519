"""Loads what agencies report and what voters say about some threads, to show side by side.

A voice is a commune's reply on whether a petition is done.
"""

from collections import defaultdict
from datetime import date

from sqlalchemy import Connection, select

from office.casework.petitions.evaluation.places import STILL_MERGED
from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.tables import PetitionAnswer, answers
from office.casework.tasks.doing.evidence import evidence_of
from office.kit.database.records import Record, fetch_all
from office.kit.files.tables import AttachedFile
from office.oversight.ledger.rules import Thread
from office.oversight.ledger.work import last_reports


class PlaceReply(Record, frozen=True):
    """What one place says about a petition."""

    petition: int
    place: str
    word: str
    day: date | None
    remark: str


def sides_of(connection: Connection, threads: list[Thread]) -> dict[str, object]:
    """Return reports by task, evidence by report, and answers and voices by petition."""
    heads = [row.id for thread in threads for row in thread.counted]
    reports = last_reports(connection, [work.id for thread in threads for work in thread.tasks])
    evidence: dict[int, list[AttachedFile]] = defaultdict(list)
    for file in evidence_of(connection, [report.id for report in reports.values()]):
        evidence[int(file.row_id)].append(file)
    sent = select(answers).where(answers.c.petition.in_(heads), answers.c.state != "draft")
    answered = {
        answer.petition: answer
        for answer in fetch_all(connection, PetitionAnswer, sent.order_by(answers.c.id))
    }
    replies: dict[int, list[PlaceReply]] = defaultdict(list)
    spoken = select(*voices.c["petition", "place", "word", "day", "remark"]).distinct()
    spoken = spoken.where(voices.c.petition.in_(heads), voices.c.word != "", STILL_MERGED)
    for voice in fetch_all(connection, PlaceReply, spoken.order_by(voices.c.place)):
        replies[voice.petition].append(voice)
    return {"reports": reports, "evidence": evidence, "answered": answered, "said": replies}
