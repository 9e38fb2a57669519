"""The command centre: six kinds of work counted by one rule, and the list behind each figure.

A *case* is one item of any kind of work, such as a petition, a letter or a task; a body *holds* it
while responsible for it. A *figure* counts the cases of one `Category` in a *scope*: a commune, a
body or the whole province. A due case is on time, *unproven* (closed without evidence), late, or
*missed* (open after its first deadline). A body's overdue cases are its *debt*.
"""
