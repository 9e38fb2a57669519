"""The pages of the library's acts: status, text, relations, stages and tasks.

A *stage* is a dated step of an act, such as "issued". A *relation* says that one act amends,
replaces, annuls, suspends or is based on another.
"""
