"""Registers reminders, absences and the calendar feed."""

from office.kit.slice import Slice

SLICE = Slice()
