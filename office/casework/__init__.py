"""Matters that somebody must answer by a date: petitions, citizens' letters and reports, tasks.

- `assignments`: what the kinds below share: links, reminders, extensions
- `feedback`: citizens' reports of local problems, online or at a counter, and their look-up codes
- `letters`: complaints, denunciations and reception days
- `petitions`: voters' petitions, and the meetings with voters
- `tasks`: work that was decided, its reports and KPI

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning` and `decisions`.
"""
