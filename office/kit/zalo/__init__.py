"""Sends notices by the Zalo messenger to those who agree. A message reveals no case's content.

The *Official Account* is the council's account on Zalo. A *recipient* is a key such as
`person:NA001`. An *occasion* names the event that a message is about; a recipient gets at most one
message for it.
"""
