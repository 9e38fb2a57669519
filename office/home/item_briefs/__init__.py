"""One page for each agenda item, made of quotations and the council's own records.

That page is a brief: parts, which list entries. An extract is the quotations that a job has chosen
from one version. A lead-in is the sentence that introduces a list, and a point is what a
committee's appraisal asks of the drafter.
"""
