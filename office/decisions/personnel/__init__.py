"""The papers and the roster's changes that follow from elections and reliefs from office.

The roster is the office's list of delegates and their posts. A relief removes somebody from a post.
"""
