"""The pages on which a council says who it is and which modules it uses.

A module is a part of the office that a council can switch off, such as petitions.
"""
