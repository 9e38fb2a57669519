"""A Jinja environment that renders the same output with less work.

Nothing rendered is kept. A page makes thousands of calls and imports the same macros many times,
and Jinja's general way of doing both costs more than the page's own markup.
"""

from collections.abc import Callable, Mapping
from contextvars import ContextVar
from functools import cached_property, partial
from operator import is_
from types import FunctionType, MethodType
from typing import Any, cast

from jinja2 import Environment, Template, TemplateNotFound, meta, nodes
from jinja2.compiler import CodeGenerator, Frame
from jinja2.environment import TemplateModule
from jinja2.runtime import Context, Macro
from jinja2.utils import missing
from markupsafe import Markup, escape

# The imports of the page being rendered, each with the values that it can read.
_imported: ContextVar[dict[Template, tuple[list[object], TemplateModule]]] = ContextVar("imported")


class PageTemplate(Template):
    """Runs an import `with context` once for a page, unless it would see other values."""

    def render(self, *args: Any, **kwargs: Any) -> str:
        token = _imported.set({})
        try:
            return super().render(*args, **kwargs)
        finally:
            _imported.reset(token)

    def make_module(
        self,
        vars: dict[str, Any] | None = None,
        shared: bool = False,
        locals: Mapping[str, Any] | None = None,
    ) -> TemplateModule:
        imported = _imported.get(None)
        if imported is None or not shared or self.environment.auto_reload or not self.names_read:
            return super().make_module(vars, shared, locals)
        given = {name: value for name, value in (locals or {}).items() if value is not missing}
        visible = (vars or {}) | given
        values = [visible.get(name, missing) for name in self.names_read]
        if self not in imported or not all(map(is_, values, imported[self][0])):
            imported[self] = values, super().make_module(visible, shared)
        return imported[self][1]

    @cached_property
    def names_read(self) -> frozenset[str] | None:
        """The variables that this template and those it uses can read, or None if unknown."""
        names, waiting, met = set[str](), [self], {self}
        while waiting:
            compiled = waiting.pop().root_render_func.__globals__
            names.update(compiled["names_read"])
            used = {self._find(name) for name in compiled["templates_used"]} - met
            if None in used:
                return None
            waiting += filter(None, used)
            met.update(waiting)
        return frozenset(names)

    def _find(self, name: str | None) -> "PageTemplate | None":
        """A name is None if it is computed while rendering."""
        try:
            return cast("PageTemplate", self.environment.get_template(name)) if name else None
        except TemplateNotFound:
            return None


class PageContext(Context):
    """Calls macros and plain functions without Jinja's search for `pass_context` and the like."""

    def call(self, callee: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
        kind = type(callee)
        if kind is Macro:
            args = (self.eval_ctx, *args)
        elif kind not in (partial, FunctionType, MethodType) or hasattr(callee, "jinja_pass_arg"):
            return super().call(callee, *args, **kwargs)
        if kwargs:
            kwargs.pop("_block_vars", None)
            kwargs.pop("_loop_vars", None)
        try:
            return callee(*args, **kwargs)
        except StopIteration:
            return self.environment.undefined("a callable raised StopIteration")


def escape_output(value: object) -> str:
    """Escape like MarkupSafe, but build no `Markup` for text that goes straight into the page."""
    if type(value) is str:
        value = value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
        return value.replace("'", "&#39;").replace('"', "&#34;")
    return value if type(value) is Markup else escape(value)


class PageCodeGenerator(CodeGenerator):
    def visit_Template(self, node: nodes.Template, frame: Frame | None = None) -> None:
        super().visit_Template(node, frame)
        # Compiled templates use this name only for `{{ output }}`; the filter `e` is another.
        self.writeline(f"from {__name__} import escape_output as escape")
        names = meta.find_undeclared_variables(node) | self.environment.globals.keys()
        self.writeline(f"names_read = {sorted(names)!r}")
        self.writeline(f"templates_used = {list(meta.find_referenced_templates(node))!r}")


class PageEnvironment(Environment):
    template_class = PageTemplate
    context_class = PageContext
    code_generator_class = PageCodeGenerator

    def make_globals(self, d: Any) -> dict[str, Any]:
        """Copy the globals, so set them before loading a template. A `ChainMap` is slow to list."""
        return {**self.globals, **(d or {})}
