"""Who the council is: its bodies, delegates and accounts, and the places and time limits it uses.

It may import only `kit`.
"""
