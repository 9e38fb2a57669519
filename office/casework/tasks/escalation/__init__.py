"""What the council does about a task that is not done: seven steps, and explanations of delay.

A step is one measure against a late task, such as an urging letter, and its rung is which of the
seven kinds it is. A step's paper has the subject `escalation:<task>:<rung>:<count>`.
"""
