"""SQL functions for days, which the two databases spell differently."""

from datetime import date
from typing import Any

from sqlalchemy import Date, Integer
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement

_SECONDS = "({} / 1000000 + 7 * 3600)"


class DayOf(FunctionElement[date]):
    """The day in Viet Nam of a stored moment."""

    type = Date()
    inherit_cache = True


class DayNumber(FunctionElement[int]):
    """A day as a number, so that two can be subtracted."""

    type = Integer()
    inherit_cache = True


@compiles(DayOf, "sqlite")
def _in_sqlite(element: DayOf, compiler: SQLCompiler, **how: Any) -> str:
    return f"date({_SECONDS.format(compiler.process(element.clauses, **how))}, 'unixepoch')"


@compiles(DayOf, "postgresql")
def _in_postgresql(element: DayOf, compiler: SQLCompiler, **how: Any) -> str:
    seconds = _SECONDS.format(compiler.process(element.clauses, **how))
    return f"(DATE '1970-01-01' + CAST({seconds} / 86400 AS INTEGER))"


@compiles(DayNumber, "sqlite")
def _number_in_sqlite(element: DayNumber, compiler: SQLCompiler, **how: Any) -> str:
    return f"CAST(julianday({compiler.process(element.clauses, **how)}) AS INTEGER)"


@compiles(DayNumber, "postgresql")
def _number_in_postgresql(element: DayNumber, compiler: SQLCompiler, **how: Any) -> str:
    return f"({compiler.process(element.clauses, **how)} - DATE '1970-01-01')"
