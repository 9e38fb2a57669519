"""What citizens send through the portal, sealed and tracked by a code, and requests about it.

A submission is stored sealed. Its track is the procedure that handles it, and sets how long it is
kept once closed. A sender is its author, or a reporter of a local problem. The target of a request
about personal data is a submission, or one reporter's share of a report.
"""
