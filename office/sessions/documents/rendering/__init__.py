"""Parses and renders files.

It runs in a limited child process of the worker, without a database.

A text layer is the invisible text that a scanner's OCR lays over its picture. An appearance is the
content stream that draws an annotation. TCVN3 and VNI are old Vietnamese font encodings.
"""
