"""Lets a holder of the permit reword the texts that may give a name away.

An entry lists a text as a doubt, if a word in it may be a denouncer's name, or as a gap, if the
neighbours of a mask (`[…]`) reveal the hidden word. A withheld sentence is kept sealed until the
entry is settled.
"""
