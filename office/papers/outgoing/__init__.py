"""Outgoing papers: from submission through signatures to a number in the register.

A *series* is one issuing body's yearly run of numbers for one type of paper, and a *notation* the
number as printed, such as `25/NQ-HĐND`. "Nơi nhận" is the list of recipients at its foot. An
*entered* paper was written elsewhere and only typed in; a *submitted* one was made here.
"""
