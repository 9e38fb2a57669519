"""Printed sheets for when the screens fail, and the entry of counts made on paper.

A sheet is one printout. `vote.sheet` is the list of names of a personnel ballot, that is of an
election or a confidence vote.
"""
