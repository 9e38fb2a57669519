"""The bodies that answer petitions: their pages, their links by e-mail, their reminders."""
