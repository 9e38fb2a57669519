"""The supervision year: proposals, programmes, their changes, and the reports on them.

A *programme* is one body's activities for a year; whoever *keeps* it decides on it. A *round* is
the proposals that one paper adopts: round 0 is the programme itself, and each later one changes it.
A *return* is a monthly report.
"""
