"""Templates and SQL statements are compiled for the first test that wants them, not for each."""

from hashlib import sha256
from pathlib import Path
from typing import Any

import jinja2
from jinja2 import Environment
from sqlalchemy import Engine

import hub.web.rendering
import hub.web.whitespace
import office.kit.rendering


class _Statements(dict[tuple[Any, ...], Any]):
    """SQLAlchemy's keys begin with an engine's own dialect: here only its name counts."""

    def get(self, key: tuple[Any, ...], default: Any = None) -> Any:
        return super().get((key[0].name, *key[1:]), default)

    def __setitem__(self, key: tuple[Any, ...], statement: Any) -> None:
        super().__setitem__((key[0].name, *key[1:]), statement)


_statements = _Statements()


def sharing_statements(engine: Engine) -> Engine:
    """Let an engine start with the compiled statements of those before it, as in a running hub."""
    engine.update_execution_options(compiled_cache=_statements)
    return engine


def shared_templates() -> list[Environment]:
    """Return the doors' and the office's templates, which from now on are kept as bytecode."""
    # Jinja notices a changed template, but not that it is to be read in another way.
    makers = (hub.web.rendering, office.kit.rendering)
    how = b"".join(
        Path(str(module.__file__)).read_bytes() for module in (jinja2, hub.web.whitespace, *makers)
    )
    folder = Path(__file__).parent / "__pycache__" / f"templates-{sha256(how).hexdigest()[:12]}"
    folder.mkdir(parents=True, exist_ok=True)
    found = [module.templates() for module in makers]
    for templates in found:
        templates.bytecode_cache = jinja2.FileSystemBytecodeCache(str(folder))
    return found
