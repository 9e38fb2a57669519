"""Opinion forms (phiếu xin ý kiến): asked with a deadline, and never part of the journal.

An `Inquiry` is one such form: a question to all delegates. Its result is submitted to the council's
leaders, or shared with all who were asked.
"""
