"""Nobody has to remember: reminders, absences, and deadlines on a telephone."""
