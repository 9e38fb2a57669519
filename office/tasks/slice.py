"""Registers the words of tasks and their demonstration. Their pages are in the packages below."""

from office.kit.slice import Slice
from office.tasks.demo import add_demo_tasks
from office.tasks.inheriting import merged

SLICE = Slice(demo=add_demo_tasks, merged=merged)
