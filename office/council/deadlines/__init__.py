"""Time limits: the table of rules with their legal basis, and the calendar of working days.

A *limit* is a legal time limit, known by a code, and a *rule* is one dated version of it. A
*swapped day* is a weekday that the government makes a day off, or the weekend day worked in its
place. *The upgrade* is the release that changed the defaults; deadlines that were running keep
their dates.
"""
