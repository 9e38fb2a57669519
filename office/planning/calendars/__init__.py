"""Each person's calendar, the council's, and the weekly work schedule.

An entry's audience says who may see it: only those involved, the council, or the public.
"""
