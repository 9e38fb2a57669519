"""Shows any past moment of a session on any of its screens, from the journal alone.

The visitor is the user of the replay page, and the scrubber is its time bar. A screen's parts are
the named JSON objects that it was sent. `then` is the meeting at the replayed moment, and `end` its
state today. An `hour` is a wall-clock time in microseconds since 1970.
"""
