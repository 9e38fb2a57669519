"""Writes what a person opens: `index.html` with its fonts and scripts, and a note on checking.

An event is withheld if the archive gives only its hash.
"""

import re
import shutil
from collections.abc import Iterator, Mapping
from functools import partial
from importlib.resources import files
from pathlib import Path

import msgspec
from jinja2 import Environment, FileSystemLoader, StrictUndefined

from hub.catalogue import catalogue, text
from hub.meeting.kinds import Stage, VoteStage
from hub.web.bundle import bundle_dir
from hub.web.whitespace import ExplicitWhitespace
from office.decisions.record.account import Part
from office.decisions.record.archive.holdings import ArchiveWriter, Group
from office.decisions.record.archive.record import JournalWithBoxes
from office.decisions.record.archive.recordings import Spoken
from office.decisions.record.archive.timeline import Timeline
from office.decisions.record.drafting.wording import Wording
from office.kit.formats import format_number

HERE = Path(__file__).parent
VIEWER = "viewer"
FOR_SCRIPTS = re.compile(r"archive\.page_\w+")


def notices(writer: ArchiveWriter, record: JournalWithBoxes) -> Iterator[str]:
    account, language = writer.account, writer.language
    if account.export.mark:
        yield account.export.mark
    if account.part is Part.WHOLE:
        yield text(language, "archive.is_whole")
    else:
        yield text(language, "archive.is_ordinary")
    if record.withheld:
        yield text(
            language, "archive.is_withheld", count=format_number(language, len(record.withheld))
        )
    if writer.left_out:
        yield text(language, "archive.papers_left_out", papers="; ".join(sorted(writer.left_out)))
    if account.export.session.stage is not Stage.CLOSED:
        yield text(language, "archive.is_unfinished")


def write_front(
    writer: ArchiveWriter, record: JournalWithBoxes, spoken: Spoken, clips: Mapping[str, Path]
) -> None:
    account, language, viewer = writer.account, writer.language, writer.folder / VIEWER
    shutil.copyfile(HERE / "verify.py", writer.folder / "verify.py")
    viewer.mkdir()
    for file in _assets():
        shutil.copyfile(file, viewer / file.name)
    data = Timeline(account, Wording(language), spoken, clips).data()
    words = {key: value for key, value in catalogue(language).items() if FOR_SCRIPTS.match(key)}
    data |= {"papers": writer.holdings, "words": words}
    # A page opened from a disk may load scripts beside it, but may not fetch data.
    (viewer / "session.js").write_bytes(b"const SESSION = %b;\n" % msgspec.json.encode(data))
    for name, escaped in (("index.html", True), ("README.txt", False)):
        environment = Environment(
            loader=FileSystemLoader(HERE / "front"),
            autoescape=escaped,
            undefined=StrictUndefined,
            extensions=[ExplicitWhitespace],
        )
        page = environment.get_template(name).render(_values(writer, record))
        (writer.folder / name).write_bytes(page.encode())


def _assets() -> list[Path]:
    fonts, tokens = bundle_dir("office"), Path(str(files("hub"))) / "client/style/tokens.css"
    named = fonts / "letters.css", fonts / "licences.txt", tokens
    return [*named, *fonts.glob("*.woff2"), *(HERE / VIEWER).iterdir()]


def _values(writer: ArchiveWriter, record: JournalWithBoxes) -> dict[str, object]:
    """Return the values for the templates of `index.html` and `README.txt`."""
    account, language, votes = writer.account, writer.language, record.meeting.votes.values()
    declared = (vote for vote in votes if vote.stage is VoteStage.DECLARED and not vote.box)
    results = sum(map(record.gives, declared))
    groups = {
        group: [papers for papers in writer.holdings if papers.group is group] for group in Group
    }
    return {
        "t": partial(text, language),
        "language": language,
        "session": account.export.session,
        "head": account.export.head.digest,
        "counted": {"events": format_number(language, len(record.rows)), "results": results},
        "notices": list(notices(writer, record)),
        "groups": {group: papers for group, papers in groups.items() if papers},
    }
