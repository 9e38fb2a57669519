"""Reminders, absences and the calendar feed."""
