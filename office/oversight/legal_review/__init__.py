"""Reviews other bodies' acts: records a finding, follows the issuer's answer, and escalates it.

A *finding* says whether an act is lawful. It is *escalated* if the issuer's answer is overdue or
unsatisfactory; the *submission* then asks the council to annul or suspend the act.
"""
