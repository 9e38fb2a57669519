"""What petitions, tasks and feedback share: a body owes an answer by a date.

An item is one such thing owed. Its lead is the unit that answers for it, and its assigner the
person who gave it. A link is a secret web address on which a body answers without signing in; its
`subject` is the id of what it opens. A step is a reminder's distance in days from the deadline,
negative before it.
"""
