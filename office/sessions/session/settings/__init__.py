"""The rules that a body sets once, and the exceptions of one meeting.

An exception is a value in which a meeting differs from its body's rules. A scope is what the rules
page edits: the council's rules, or one meeting's exceptions.
"""
