"""Calling a session or a meeting: creating it, notices and invitations, replies, and calendars.

- `agenda`: putting the office's matters on an agenda
- `calendars`: calendars and the weekly schedule
- `convening`: a session's convening notice and its replies
- `invitations`: setting up, repeating, moving and inviting to a body's meeting
- `next_session`: creating the council's next session

It may import `kit`, `council`, `text`, `sessions` and `papers`.
"""
