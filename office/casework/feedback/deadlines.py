"""The deadline of a case, by its body and its kind."""

from datetime import date

from sqlalchemy import Connection, select

from office.casework.feedback.tables import limits
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import Due, Rule


class CaseDeadlines:
    """Calculates the deadlines of cases. It loads the limits once, so reuse it for many cases."""

    def __init__(self, connection: Connection) -> None:
        self.deadlines = load_deadlines(connection)
        rows = connection.execute(select(limits).order_by(limits.c.id))
        self._days = {(row.unit, row.kind): row.days for row in rows}

    def due(self, start: date, kind: str, unit: int | None = None, *, urgent: bool = False) -> Due:
        """Return the deadline of a case received on `start`.

        The most specific limit that the centre has set applies. An urgent case, or one without such
        a limit, follows the general rule.
        """
        keys = (unit, kind), (unit, ""), (None, kind), (None, "")
        days = next((self._days[key] for key in keys if key in self._days), None)
        if urgent or days is None:
            return self.deadlines.due("case_urgent" if urgent else "case_answer", start)
        return self.deadlines.by(Rule("case_answer", days, True, ""), start)
