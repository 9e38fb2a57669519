"""Says what keeps a command from its PostgreSQL: by the server's words, without any secret."""

import re
from collections.abc import Mapping

import psycopg

from db.failover import NoPrimary
from db.postgres import MIN_VERSION
from nghitruong.cli import CommandError, TemporaryError

HOST = re.compile(r"server (?:at|on socket) \"([^\"]+)\"")
# What an error says, and the words for it. An address that was taken apart wrongly, because of a
# letter in its password, may have put part of that in any other message.
SAID: Mapping[str, str] = {
    r"failed to resolve host '(?P<host>[^'@]+)': \[Errno -[235]\]": "cli.database_host",
    r"failed to resolve host|invalid port": "cli.database_address",
    r"database \"(?P<name>[^\"]+)\" does not exist": "cli.database_none",
    r"authentication failed|no password supplied|pg_hba|role \"": "cli.database_login",
    # Such a server refuses the connection before it tells its version.
    r"unrecognized configuration parameter \"(jit|idle_in_trans)": "cli.database_old",
    r"refused|timeout|No such file|unreachable|No route|starting up": "cli.database_silent",
}
MAY_PASS = frozenset({"cli.database_host", "cli.database_silent"})


def database_error(failure: psycopg.Error) -> CommandError:
    """Return why a database can't be used; `TemporaryError` if it may be back soon."""
    text = str(failure)
    if isinstance(failure, NoPrimary):
        return TemporaryError("cli.no_database", reason=text)
    if isinstance(failure, psycopg.ProgrammingError) and failure.sqlstate is None:
        return CommandError("cli.database_address")
    where = HOST.search(text)
    for pattern, key in SAID.items():
        if match := re.search(pattern, text):
            known = {name: value for name, value in match.groupdict().items() if value}
            names = {"host": where[1] if where else "", "name": ""}
            kind = TemporaryError if key in MAY_PASS else CommandError
            return kind(key, least=MIN_VERSION, **names | known)
    _, _, last = text.partition("FATAL:")
    return TemporaryError("cli.no_database", reason=last.strip() or type(failure).__name__)
