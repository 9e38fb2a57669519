"""The reception of citizens by delegates: the schedule, each day's queue, and the register.

At a reception a delegate, its host, hears citizens. A visit is one citizen's or group's turn. The
visitor is stored as a letter's writer is. An entry in the register of visits is never edited: a
later entry corrects it.
"""
