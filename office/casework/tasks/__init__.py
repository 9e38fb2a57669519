"""Work that was decided: who does what by when, and how far it is.

A task's giver (`owner`) assigned it from a source, such as an article of a resolution, whose key is
the task's `subject`. Its lead is the body that answers for it, and helpers co-operate. A report
claims a status, which the giver accepts or returns. An extension is a request for more time: it
moves `due`, and never `first_due`.
"""
