"""The day in Viet Nam of a stored moment, which the two databases spell differently."""

from datetime import date
from typing import Any

from sqlalchemy import Date
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement

_SECONDS = "({} / 1000000 + 7 * 3600)"


class DayOf(FunctionElement[date]):
    type = Date()
    inherit_cache = True


@compiles(DayOf, "sqlite")
def _in_sqlite(element: DayOf, compiler: SQLCompiler, **how: Any) -> str:
    return f"date({_SECONDS.format(compiler.process(element.clauses, **how))}, 'unixepoch')"


@compiles(DayOf, "postgresql")
def _in_postgresql(element: DayOf, compiler: SQLCompiler, **how: Any) -> str:
    seconds = _SECONDS.format(compiler.process(element.clauses, **how))
    return f"(DATE '1970-01-01' + CAST({seconds} / 86400 AS INTEGER))"
