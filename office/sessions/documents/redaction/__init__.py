"""Public copies of documents: blacked-out passages, signed files, and the check of old files.

A public copy is the PDF that the public gets, with black bars over what it must not read. Hidden
content is what a file holds but its pages do not show, such as comments or covered text.
"""
