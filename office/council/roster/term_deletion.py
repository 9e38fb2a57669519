"""Delete a term that was added by mistake, and give back what adding it ended."""

from datetime import date

from sqlalchemy import Connection, Table, select

from hub.errors import UserError
from hub.meeting.sitting.schedule import Schedule
from office.council.roster import queries
from office.council.roster.operations import ONE_DAY, dated_rows
from office.council.roster.reverting import take_back
from office.council.roster.rules import Term
from office.council.roster.tables import mandates, terms
from office.kit.changes import Change, Revision, history, revisions, version


def find_obstacle(connection: Connection, schedule: Schedule, term: Term) -> UserError | None:
    """Return the refusal that says what depends on a term, or None if it can be deleted."""
    latest, *earlier = queries.list_terms(connection)
    if latest.id != term.id:
        return UserError("roster.term_has_successor")
    if queries.list_mandates(connection, mandates.c.term == term.id):
        return UserError("roster.term_has_delegates")
    # A body's unopened meeting takes its term from the roster again.
    fixed = (outline for outline in schedule.outlines.values() if outline.begun or not outline.host)
    is_named = any(outline.session.term == term.label for outline in fixed)
    if earlier and is_named and all(other.label != term.label for other in earlier):
        return UserError("roster.term_has_sessions")
    return None


def delete_term(tx: Change, term: Term) -> None:
    """Delete a term without an obstacle. The one before it goes on as if it had never ended."""
    eve = term.first_day - ONE_DAY
    previous = queries.term_on(tx.connection, eve)
    added, *corrections = _since_added(history(tx.connection, terms, term.id))
    tx.delete(terms, term.id)
    if previous is None:
        return
    own_changes = [added.change, *(revision.change for revision in corrections)]
    # What was entered meanwhile could last only as long as the term before.
    entered = [
        (table, row.id)
        for table, row in dated_rows(tx, previous)
        if getattr(row, "last_day", None) == eve and not getattr(row, "end_paper", "")
        if (change := version(tx.connection, table, row.id)) > added.change
        if change not in own_changes
    ]
    ended = _ended_by(tx.connection, added, previous)
    moved = [revision for id in own_changes[1:] for revision in revisions(tx.connection, id)]
    for revision in reversed([*ended, *moved]):
        if (revision.table, revision.id) != (terms.name, term.id):
            take_back(tx, revision)
    for table, id in entered:
        _continue(tx, table, id, eve)
    tx.update(terms, previous.id, last_day=None)


def _since_added(logged: list[Revision]) -> list[Revision]:
    """Return a term's revisions from its latest insertion on. An undo inserts it again."""
    start = max(at for at, revision in enumerate(logged) if revision.before is None)
    return logged[start:]


def _ended_by(connection: Connection, added: Revision, previous: Term) -> list[Revision]:
    """Return the revisions that ended the previous term. An import's change has others too."""
    logged = revisions(connection, added.change)
    keys = [(revision.table, revision.id) for revision in logged]
    if added.undoes:  # the undo of a deletion has no others
        return logged
    end = keys.index((terms.name, added.id))
    starts = (at for at in range(end) if keys[at] == (terms.name, previous.id))
    return logged[max(starts, default=end) : end]


def _continue(tx: Change, table: Table, id: int, eve: date) -> None:
    """Take away a row's last day, if that is still the eve of the deleted term."""
    if tx.connection.scalar(select(table.c.id).filter_by(id=id, last_day=eve)):
        tx.update(table, id, last_day=None)
