"""The terms of the council, and who is a delegate on which days.

A *group* is the delegates elected in one area. A *title* is the free text that lists a person's
posts, and a *clause* the part of it that names one. An *officer* holds a post in the People's
Committee or a department. A *leaver* has no mandate in the new term.
"""
