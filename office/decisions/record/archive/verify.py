"""Checks the archive around this file with Python 3.8 or later: its chain, results and files.

python3 verify.py [FOLDER] [--head DIGEST]    DIGEST là mã đối chiếu in trong biên bản đã ký.
"""

from __future__ import annotations

import argparse
import json
import struct
import sys
from collections import Counter
from hashlib import sha256
from pathlib import Path
from typing import Any

CHOICES = {"for": "in_favour", "against": "against", "abstain": "abstain"}
FIGURES = (*CHOICES.values(), "invalid")
LITTER = {"SHA256SUMS", ".DS_Store", "Thumbs.db", "desktop.ini"}
BROKEN = (ValueError, LookupError, TypeError, AttributeError, ArithmeticError, struct.error)
CHAIN = "không nối đúng với sự kiện trước / does not follow the event before it"
UNREADABLE = "không đọc được / cannot be read"
RULES = "trái quy tắc biểu quyết / breaks the rules of the vote"
BOX = "không khớp hòm phiếu trong counts.json / differs from the box in counts.json"
RESULT = "kết quả tính lại không khớp / the recounted result differs"
HEAD = "gõ sai mã, hoặc nhật ký bị cắt hay viết lại / wrong digest, or a cut or rewritten journal"
FILE = "bị sửa, thiếu hoặc thêm vào / changed, missing or added"
COUNCIL = ({"rules": {"quorum": "two_thirds"}},)

# A recount needs these events. If one is withheld, it has an extract, which no digest covers.
EXTRACTED = ("VotePrepared", "VoteOpened", "CorrectionEntered", "VoteAnnulled")


class Misfit(Exception):
    """A check has failed. The text says which."""


def require(holds: object, otherwise: str = RULES) -> None:
    """Raise Misfit with the text `otherwise` unless a condition holds."""
    if not holds:
        raise Misfit(otherwise)


def needed(rule: Any, base: int) -> int:
    """Return how many votes a rule requires out of `base`."""
    whole, rest = divmod(rule["numerator"] * base, rule["denominator"])
    return int(whole if rule["at_least"] and not rest else whole + 1)


class Vote:
    """One vote, counted again. A method with a capital letter checks the event of that name."""

    def __init__(self, prepared: Any, counts: Any, bodies: Any = COUNCIL) -> None:
        self.bodies = bodies
        self.form, self.rule, self.sheet = prepared["form"], prepared["rule"], prepared.get("sheet")
        self.limits, self.stage, self.recounted = prepared.get("limits"), "prepared", False
        self.counts, self.verifiable, self.tracked = counts, prepared.get("verifiable"), False
        self.pressed: dict[str, str] = {}
        self.corrections: dict[str, Any] = {}
        self.entries: dict[str, Any] = {}  # by who entered them, or by remote room
        self.tally: Any = None
        self.unboxed = self.discarded = False

    def VoteOpened(self, e: Any) -> None:
        self.roll, self.total, self.base = set(e["roll"]), e["total"], e["base"]
        base = {"total": self.total, "present": len(self.roll)}.get(self.rule["base"], self.base)
        require(self.stage == "prepared" and len(self.roll) == len(e["roll"]) <= self.total)
        require((self.base, e["needed"]) == (base, needed(self.rule, base)))
        shares = {"none": 1, "majority": self.total // 2 + 1, "two_thirds": -(-2 * self.total // 3)}
        require(
            e["quorum"] == min((shares[body["rules"]["quorum"]] for body in self.bodies), default=1)
        )
        self.stage = "open"

    def BallotCast(self, e: Any) -> None:
        require(self.stage == "open" and self.form in ("named", "hands"))
        require(e["person"] == e["actor"] in self.roll)
        self.pressed[e["person"]] = CHOICES[e["choice"]]

    def SecretBallotGiven(self, e: Any) -> None:
        require(self.stage == "open" and self.form == "secret" and e["person"] not in self.pressed)
        require(e["person"] == e["actor"] in self.roll)
        self.pressed[e["person"]] = ""

    def CorrectionEntered(self, e: Any) -> None:
        self.corrections[e["id"]] = e

    def CorrectionConfirmed(self, e: Any) -> None:
        entered = self.corrections.pop(e["correction"])
        require(self.form == "named" and self.stage in ("open", "closed"))
        require(entered["person"] in self.roll and entered["actor"] != e["actor"])
        self.pressed[entered["person"]] = CHOICES[entered["choice"]]

    def VoteClosed(self, e: Any) -> None:
        require(self.stage == "open")
        self.stage = "closed"

    def VoteAnnulled(self, e: Any) -> None:
        self.stage = "annulled"

    BoxLost = VoteAnnulled

    def BoxDiscarded(self, e: Any) -> None:  # after a failure of the server; the count stands alone
        self.discarded, self.recounted = True, False

    def PaperEntered(self, e: Any) -> None:
        self.entries[e.get("place", e["actor"])] = e.get("counted") or e["tally"]

    SheetsEntered = HandsReported = PaperEntered

    def CountEntered(self, e: Any) -> None:
        both = dict.fromkeys((e.get("by"), e["actor"]), e["counted"])
        require(not e.get("by") or self.entries == both)
        self.entry = e

    def CountConfirmed(self, e: Any) -> None:
        entry, hall = self.entry, self.entry.get("hall")
        require(self.form == "hands" or (entry.get("by") or entry["actor"]) != e["actor"])
        afar = (Counter(self.pressed.values()), *self.entries.values())
        parts = (hall, *afar) if hall else (entry["counted"],)
        tally = {key: sum(part.get(key, 0) for part in parts) for key in FIGURES}
        require(min(tally.values()) >= 0 and sum(tally.values()) <= len(self.roll))
        self.counted(tally, "hands", "paper")

    def BoxClosed(self, e: Any) -> None:  # an archive has no encrypted ballots, only their trackers
        self.tracked = len(set(e["trackers"])) == len(self.pressed)

    def VoteCounted(self, e: Any) -> None:
        box, stated = self.counts["box"], Counter({key: e[key] for key in CHOICES.values()})
        papers = (bytes.fromhex(key) + choice.encode().ljust(16, b"\0") for key, choice in box)
        self.opened(
            e, b"box:" + b"".join(papers), +stated == Counter(CHOICES[entry] for _, entry in box)
        )
        require(min(stated.values()) >= 0 and sum(stated.values()) == len(self.pressed), BOX)
        self.counted(stated, "secret")

    def ResultDeclared(self, e: Any) -> None:
        result = Counter(self.pressed.values()) if self.form == "named" else self.tally
        require(all(result[key] == self.counts["tally"][key] for key in FIGURES), RESULT)
        if self.wins_tie(result):
            self.rule = {**self.rule, "at_least": True}
        passed = result["in_favour"] >= needed(self.rule, self.base)
        self.declared(e, (e["in_favour"], e["passed"]) == (result["in_favour"], passed))

    def wins_tie(self, result: Any) -> bool:
        """Return whether the vote is tied, and the body's head carries it with a casting vote."""
        if len(self.bodies) != 1 or not self.bodies[0]["rules"].get("casting_vote"):
            return False
        simple = 2 * self.rule["numerator"] == self.rule["denominator"]
        tied = 2 * result["in_favour"] == 2 * result["against"] == self.base
        head = next(iter(self.bodies[0]["heads"]), "")
        return bool(simple and tied and self.pressed.get(head) == "in_favour")

    def SheetsCounted(self, e: Any) -> None:
        box = self.counts["lines"]
        lines = (struct.pack(">h", n) + bytes.fromhex(key) + mark.encode() for n, key, mark in box)
        stated = Counter({(-1, ""): e["invalid"]})
        for n, line in enumerate(e["lines"]):
            stated.update({(n, mark): many for mark, many in line["counts"].items()})
            stated[n, ""] = line.get("invalid", 0)
        self.opened(
            e, b"lines:" + b"".join(lines), +stated == Counter((n, entry) for n, _, entry in box)
        )
        self.sheets({**e, "returned": len(self.pressed), "issued": len(self.roll)}, "secret")

    def SheetsConfirmed(self, e: Any) -> None:
        first, *others = self.entries.values()
        require(others and all(other == first for other in others))
        self.sheets(first, "paper")

    def SheetDeclared(self, e: Any) -> None:
        counts, kind = [line["counts"] for line in self.tally["lines"]], self.sheet["kind"]
        require(counts == self.counts["marks"], RESULT)
        if kind == "election":
            votes = [count["chosen"] for count in counts]
            outcomes = [self.standing(votes, line) for line in range(len(votes))]
        elif kind == "confidence_rating":
            outcomes = [self.follows(count["low"], "confidence_vote") for count in counts]
        else:
            outcomes = [self.follows(count["no_confidence"], "dismissal") for count in counts]
        self.declared(e, outcomes == e["outcomes"])

    def opened(self, e: Any, box: bytes, same: bool) -> None:
        """Check the contents of an opened ballot box against the digest in its event.

        `same` says that they match the stated counts. A verifiable vote needs only one tracker for
        each voter. An empty box passes here, but `read_journal` then demands that it was discarded.
        """
        proven = self.tracked if self.verifiable else same and sha256(box).hexdigest() == e["proof"]
        self.unboxed = not (proven or self.verifiable or self.counts["box"] or self.counts["lines"])
        require((proven or self.unboxed) and self.stage == "closed", BOX)

    def sheets(self, tally: Any, form: str) -> None:
        """Check that the counts of a ballot on persons add up, and take them as the tally."""
        sums = [sum(entry["counts"].values()) + entry.get("invalid", 0) for entry in tally["lines"]]
        require(sums == [tally["valid"]] * len(self.sheet["lines"]))
        require(tally["valid"] + tally["invalid"] == tally["returned"] <= tally["issued"])
        require(tally["issued"] <= len(self.roll))
        self.counted(tally, form)

    def counted(self, tally: Any, *forms: str) -> None:
        """Take a tally, which must be the first, of a vote that has one of these forms."""
        require(self.form in forms and self.tally is None and self.stage in ("open", "closed"))
        self.tally, self.stage = tally, "closed"

    def declared(self, e: Any, same: bool) -> None:
        """Check a declared result. `same` says that the recount gave the same outcome."""
        require(same and self.stage == "closed", RESULT)
        require((e["base"], e["needed"]) == (self.base, needed(self.rule, self.base)), RESULT)
        self.stage, self.recounted = "declared", not self.verifiable

    def follows(self, against: int, step: str) -> str:
        """Return the consequence of `against` votes of low or no confidence.

        Reaching the last limit means dismissal. Reaching only the first means that the person may
        resign, or else faces `step`. Below it, return "none".
        """
        bases = {"total": self.total, "returned": self.tally["returned"]}
        met = [0 < against >= needed(rule, bases[rule["base"]]) for rule in self.limits]
        return "dismissal" if met[-1] else f"may_resign_else_{step}" if met[0] else "none"

    def standing(self, votes: list[int], line: int) -> str:
        """Return the outcome of the candidate at index `line`, given everybody's `votes`.

        The most votes take the seats. If the ballot says so, the older candidate wins a tie.
        """
        lines, own = self.sheet["lines"], self.sheet["lines"][line]
        if votes[line] < needed(self.rule, self.base):
            return "not_reached"
        rivals = [n for n, entry in enumerate(lines) if entry["part"] == own["part"]]
        (seats,) = (part["seats"] for part in self.sheet["parts"] if part["id"] == own["part"])
        free = seats - sum(votes[n] > votes[line] for n in rivals)
        born = sorted(lines[n].get("born", "") for n in rivals if votes[n] == votes[line])
        if free <= 0 or len(born) <= free:
            return "elected" if free > 0 else "outvoted"
        if self.sheet.get("tie") != "older" or not all(born) or born[free - 1] == born[free]:
            return "tied"
        return "elected" if own["born"] < born[free] else "outvoted"


class Journal:
    """Checks the rows of journal.jsonl, in order."""

    def __init__(self, counts: Any, bodies: Any = COUNCIL) -> None:
        self.counts, self.digests, self.at = counts, ["00" * 32], 0
        self.votes: dict[str, Vote] = {}
        self.read: Counter[str] = Counter()
        self.withheld: Counter[str] = Counter()
        self.extracts: list[int] = []
        self.bodies = list(bodies)  # as stated, unless the journal shows its plan

    def take(self, row: Any) -> None:
        """Check that a row follows the one before it, and then check its event."""
        number, name, shown = len(self.digests), row["name"], "body" in row
        sealed = bytes.fromhex(row["salt" if shown else "sealed"])
        require(len(sealed) == (16 if shown else 32) and row["at"] >= self.at, CHAIN)
        sealed = sha256(sealed + row["body"].encode()).digest() if shown else sealed
        begins = bytes.fromhex(self.digests[-1]) + struct.pack(">Qq", number, row["at"])
        texts = (row[key].encode() for key in ("actor", "command", "name"))
        link = begins + b"".join(struct.pack(">I", len(text)) + text for text in texts) + sealed
        require((row["number"], row["digest"]) == (number, sha256(link).hexdigest()), CHAIN)
        (self.read if shown else self.withheld)[name] += 1
        if not shown and "extract" in row:
            require(name in EXTRACTED, UNREADABLE)
            self.extracts.append(number)
        if body := row["body"] if shown else row.get("extract"):
            self.happen(name, {**json.loads(body), "actor": row["actor"], "id": str(number)})
        self.at = row["at"]
        self.digests.append(row["digest"])

    def happen(self, name: str, event: Any) -> None:
        """Pass an event to its vote, or note the bodies or the vote that it introduces."""
        require(event["is"] == name and name[0].isupper(), UNREADABLE)
        if name == "SessionPlanned":
            host = event["plan"].get("host")
            self.bodies[:] = host["bodies"] if host else COUNCIL
        elif name == "VotePrepared":
            self.votes[event["id"]] = Vote(event, self.counts.get(event["id"]), self.bodies)
        elif hasattr(Vote, name):
            getattr(self.votes[event["vote"]], name)(event)


def read_journal(folder: Path, heads: list[str]) -> Journal:
    """Check a folder's journal and return it.

    Raise Misfit at the first event that fails, or if one of `heads` is the digest of no event.
    """
    try:
        counts = json.loads((folder / "counts.json").read_bytes())
        journal = Journal(counts["votes"], counts.get("bodies", COUNCIL))
        heads = [counts["head"], *heads]
        lines = (folder / "journal.jsonl").read_bytes().splitlines()
    except (OSError, *BROKEN) as broken:
        raise Misfit(f"journal.jsonl, counts.json: {UNREADABLE}") from broken
    try:
        for line in lines:
            journal.take(json.loads(line))
        require(all(vote.discarded for vote in journal.votes.values() if vote.unboxed), BOX)
        require(all(head in journal.digests[1:] for head in heads), HEAD)
    except (Misfit, *BROKEN) as wrong:
        reason = wrong if isinstance(wrong, Misfit) else UNREADABLE
        raise Misfit(f"Sự kiện / event {len(journal.digests)}: {reason}") from wrong
    return journal


def hashes(folder: Path) -> dict[str, str]:
    """Return the SHA-256 of each file by its path, except files that systems leave behind."""
    result = {}
    for file in sorted(path for path in folder.rglob("*") if path.is_file()):
        digest = sha256()
        with file.open("rb") as opened:
            while chunk := opened.read(1 << 20):
                digest.update(chunk)
        if file.name not in LITTER and not file.name.startswith("._"):  # a Mac's, on USB sticks
            result[file.relative_to(folder).as_posix()] = digest.hexdigest()
    return result


def wrong_files(folder: Path) -> list[str]:
    """Return a message for each file that differs from SHA256SUMS."""
    try:
        lines = (folder / "SHA256SUMS").read_text(encoding="utf-8").splitlines()
        listed, result = {line[66:]: line[:64] for line in lines}, hashes(folder)
    except (OSError, ValueError) as broken:
        return [f"{getattr(broken, 'filename', None) or 'SHA256SUMS'}: {UNREADABLE}"]
    return sorted({f"{name}: {FILE}" for name, _ in listed.items() ^ result.items()})


def report(journal: Journal, heads: list[str]) -> str:
    """Return the text that is printed for an intact archive."""
    results, named = ("ResultDeclared", "SheetDeclared"), journal.read + journal.withheld
    read = sum(vote.recounted for vote in journal.votes.values())
    lines = [f"Nguyên vẹn / intact: {len(journal.digests) - 1} sự kiện / events"]
    lines += [f"Kết quả tính lại đều khớp / results recounted: {read}"]
    if journal.withheld:
        lines += [f"Sự kiện không có nội dung / events withheld: {sum(journal.withheld.values())}"]
    if extracts := ", ".join(map(str, journal.extracts)):
        lines += [f"Bản trích ngoài chuỗi / extracts outside the chain: {extracts}"]
    if (kept := sum(named[name] for name in results) - read) or journal.withheld:
        lines += [f"Kết quả không tính lại được / results not recounted: {kept}"]
    lines += [f"Mã nhật ký / head: {journal.digests[-1]}"]
    if not heads:
        return "\n".join([*lines, "Chưa so với biên bản / not compared with the minutes (--head)"])
    last = max(map(journal.digests.index, heads))
    return "\n".join([*lines, f"Khớp biên bản đến sự kiện / fits the minutes up to event {last}"])


def main() -> int:
    """Check the archive and print the report, or what is wrong. Return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", nargs="?", type=Path, default=Path(__file__).parent)
    parser.add_argument("--head", action="append", default=[], metavar="DIGEST")
    args = parser.parse_args()
    heads = ["".join(head.lower().split()).rstrip(".") for head in args.head]
    if any(len(head) != 64 for head in heads):
        parser.error("--head: mã nhật ký có 64 ký tự / a digest has 64 characters")
    wrong, text = wrong_files(args.folder), ""
    try:
        text = report(read_journal(args.folder, heads), heads)
    except Misfit as misfit:
        wrong.insert(0, str(misfit))
    (sys.stderr if wrong else sys.stdout).buffer.write(("\n".join(wrong) or text).encode() + b"\n")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
