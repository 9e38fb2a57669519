"""A session or a body's meeting as the hall runs it: its agenda, people, seats and documents.

- `calls`: "Meet now"
- `documents`: upload and conversion, the clerk's dossiers and reminders, the tablet's shelf
- `guests`: the register of guests
- `meetings`: the bodies that meet, their rules and members; `planning` sets a meeting up
- `members`: reaching delegates between sittings
- `session`: preparing a council's session: import, people, cards, seats, groups, ballot papers

It may import `kit`, `council` and `text`.
"""
