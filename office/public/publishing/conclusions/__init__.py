"""The conclusions of supervisions as the public reads them.

A supervision is an inquiry by the council or one of its bodies; the conclusion is its final paper.
"""
