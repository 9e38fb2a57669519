"""Proves that nothing in the record was changed and every result is right."""

from __future__ import annotations

import json
import sys
from typing import TYPE_CHECKING

from sqlalchemy.exc import DBAPIError

from db.engine import LIVE_FILE, reading_engine
from hub.catalogue import text
from hub.cli import Stopped, command_parser, path, settings_in, spoken_language
from hub.cli.trouble import not_done, unreadable
from hub.record.backups import is_backup
from hub.record.dump import NoTool
from hub.record.folder import Place, prove_all
from hub.record.proof import check_witness, witnessed
from hub.record.replay import Misfit
from hub.record.taking import NotWritten, proven_copy
from hub.record.wholeness import NotReadable
from office.kit.database.backup import verify_backup, verify_office
from office.kit.files.store import open_store

if TYPE_CHECKING:
    from argparse import ArgumentParser, Namespace
    from pathlib import Path

    from hub.cli import Subparsers
    from hub.record.proof import Proven
    from office.kit.database.verify import Verified


def add_parser(subparsers: Subparsers) -> None:
    add_witness(command_parser(subparsers, "verify", run))


def add_witness(parser: ArgumentParser) -> None:
    """Add the options that name digests somebody kept."""
    language = spoken_language()
    parser.add_argument("--head", metavar="HEX", help=text(language, "cli.head"))
    parser.add_argument("--witness", type=path, metavar="FILE", help=text(language, "cli.witness"))


def run(arguments: Namespace) -> int:
    """Prove all of the record; 2 and the first event that does not fit, if there is one."""
    witness = witness_of(arguments)
    try:
        proven, office = verified(arguments.data)
        check_witness(proven, set(witness) - set(office.digests))
    except Misfit as misfit:
        return told_misfit(misfit.session, misfit, as_json=arguments.json)
    except (DBAPIError, NotReadable) as failure:
        raise unreadable(arguments.data, failure) from failure
    except (NotWritten, NoTool) as failure:
        raise not_done(failure) from failure
    tell(proven, office, as_json=arguments.json)
    return 0


def verified(data: Path) -> tuple[dict[int, Proven], Verified]:
    """Prove the sessions, then the office."""
    if is_backup(data):  # it is asked for itself, also where the environment names a database
        return proven_copy(data, thorough=True), verify_backup(data)
    chosen = settings_in(data)
    proven = prove_all(place_of(data), thorough=True)
    return proven, verify_office(open_store(chosen), data, chosen.database_url)


def place_of(data: Path) -> Place:
    """Return where the record lies; Stopped when there is none."""
    chosen = settings_in(data)
    if not chosen.database_url and not (data / LIVE_FILE).is_file():
        raise Stopped("cli.no_record", data=data)
    return Place(reading_engine(data, chosen.database_url), chosen.keys_dir)


def witness_of(arguments: Namespace) -> list[str]:
    """Return the digests somebody kept; Stopped when there are none where some were promised."""
    found = []
    if arguments.head is not None:
        found += wanted(arguments.head)
    if arguments.witness is not None:
        try:
            found += wanted(arguments.witness.read_text(encoding="utf-8", errors="replace"))
        except OSError as wrong:
            reason = wrong.strerror
            raise Stopped("cli.no_file", file=arguments.witness, reason=reason) from wrong
    return found


def wanted(kept: str) -> list[str]:
    """Return the digests in a text, which must hold at least one."""
    digests = witnessed(kept)
    if not digests:
        raise Stopped("cli.no_digest")
    return digests


def tell(proven: dict[int, Proven], office: Verified, *, as_json: bool, **more: object) -> None:
    """Print one line for each session; for a script all in one, with what else it should know."""
    if as_json:
        print(
            json.dumps(
                {"sessions": lines(proven), **office_facts(office), **more}, ensure_ascii=False
            )
        )
    else:
        print(said(proven) + office_line(office), end="")


def office_facts(office: Verified) -> dict[str, dict[str, object]]:
    """Return what a script is told of the office; nothing where nobody has worked in it."""
    if not office.digests:
        return {}
    counts = {"changes": len(office.digests), "files": len(office.needed)}
    struck = {"struck": list(office.struck)} if office.struck else {}
    return {"office": {**counts, "head": office.digests[-1], **struck}}


def office_line(office: Verified) -> str:
    """Return the same as a line for people."""
    facts = office_facts(office).get("office")
    told = [text(spoken_language(), "cli.office_proven", **facts)] if facts else []
    if numbers := ", ".join(map(str, office.struck)):
        told.append(text(spoken_language(), "cli.office_struck", numbers=numbers))
    return "".join(f"{line}\n" for line in told)


def said(proven: dict[int, Proven]) -> str:
    """Return one line for each session, with its last digest."""
    language = spoken_language()
    told = [text(language, "cli.proven", **line) for line in lines(proven)]
    told += [
        text(language, "cli.ballots_absent", session=number, votes=", ".join(one.archived))
        for number, one in proven.items()
        if one.archived
    ]
    return "".join(f"{line}\n" for line in told)


def lines(proven: dict[int, Proven]) -> list[dict[str, object]]:
    """Return what is known of each session."""
    return [
        {
            "session": number,
            "name": one.meeting.session.name,
            "events": one.head.number,
            "declared": one.declared,
            "head": one.head.digest.hex(),
            **({"ballots_absent": one.archived} if one.archived else {}),
        }
        for number, one in proven.items()
    ]


def told_misfit(session: int, misfit: Misfit, *, as_json: bool) -> int:
    """Say on stderr what does not fit."""
    language = spoken_language()
    what = text(language, f"cli.misfit.{misfit.what}", **misfit.values)
    if as_json:
        found = {"session": session, "event": misfit.number, "what": misfit.what, "said": what}
        print(json.dumps(found, ensure_ascii=False), file=sys.stderr)
    elif misfit.number:
        place = {"session": session, "event": misfit.number}
        print(text(language, "cli.misfit_at", what=what, **place), file=sys.stderr)
    else:
        print(what, file=sys.stderr)
    return 2
