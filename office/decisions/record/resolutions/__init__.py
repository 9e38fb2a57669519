"""Resolutions: from the draft that was voted on to the certified text and its effect.

A resolution is identified by its agenda item, and locked once it is submitted for signature. Its
`basis` is a fingerprint of the votes that adopt it, and it has fallen if those have changed since
it was submitted. A supplied draft is one that the office put in place of the voted one. A normative
resolution lays down general rules; any other is individual.
"""
