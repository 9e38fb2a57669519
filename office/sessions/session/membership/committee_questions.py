"""Asks the clerk about committees that a list of delegates names unclearly."""

from collections.abc import Mapping
from dataclasses import dataclass
from difflib import get_close_matches

from office.council.roster.rules import committee_key
from office.council.roster.titles import COMMITTEES, clauses_of
from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.cells import abbreviate_value
from office.kit.tabular.findings import Findings, literal_choice
from office.kit.tabular.problems import Problem
from office.kit.tabular.review import SKIP, Choice, Question, SeenRow
from office.sessions.session.membership.committee_cells import Entry, read_cell, split_post

_SLIP = 0.85  # a name at least this similar is probably mistyped


@dataclass
class CommitteeQuestions:
    """Adds questions and warnings for the import's preview to `findings`.

    `bodies` has the kinds of the council's bodies by name, and `council` is the council's name.
    """

    findings: Findings
    bodies: Mapping[str, str]
    council: str

    def settle(self, rows: list[SeenRow], cell: str) -> str:
        """Return the cell with the clerk's answers in place of the unclear words.

        Equal cells share their questions, which stand at the first of their rows.
        """
        entries = read_cell(cell, self.bodies, self.council)
        if all(entry.committee for entry in entries):
            return cell
        equal = (row for row in rows if row.cells.get("committee", "").split() == cell.split())
        row = next(equal, rows[0])
        named = ((entry.committee or self._ask(row, entry), entry) for entry in entries)
        return "; ".join(f"{entry.post} {name}" if name else entry.written for name, entry in named)

    def check_title(self, row: SeenRow) -> None:
        """Warn if a row's title nearly names a committee.

        Only near misses count, since a title also names posts outside the council.
        """
        known = self._known()
        for post, name in map(split_post, clauses_of(row.cells.get("role_vi", ""))):
            key = committee_key(name)
            near = get_close_matches(key, known, 1, _SLIP)
            near += [other for other in known if other.startswith(f"{key} ")]
            if post and near and key not in known:
                problem = Problem(
                    key="membership.title_unclear",
                    values={"other": known[near[0]]},
                    sheet=row.sheet,
                    row=row.row,
                    at=row.id,
                    field="role_vi",
                )
                self.findings.problems.append(problem)

    def _known(self) -> dict[str, str]:
        own = (name for name, kind in self.bodies.items() if kind == "committee")
        return {committee_key(name): name for name in (*COMMITTEES, *own)}

    def _ask(self, row: SeenRow, entry: Entry) -> str:
        known = self._known()
        key = committee_key(split_post(entry.written)[1])
        nearest = get_close_matches(key, known, len(known), 0)
        offered = [literal_choice(other, known[other]) for other in nearest]
        # An exact name that was not read belongs to another council.
        is_slip = key not in known and get_close_matches(key, known, 1, _SLIP)
        offered.insert(len(offered) if is_slip else 0, Choice(SKIP, "membership.keep_committees"))
        question = Question(
            id=f"{row.id}.{fingerprint_of(entry.written)}.committee",
            key="membership.which_committee",
            choices=tuple(offered),
            values={"value": abbreviate_value(entry.written)},
            sheet=row.sheet,
            row=row.row,
            at=row.id,
            field="committee",
        )
        return known.get(self.findings.put_question(question), "")
