"""Removes hidden content: from an office file before LibreOffice gets it, and from a PDF.

To freeze a field or a formula such as TODAY() is to keep only its saved value, which LibreOffice
would otherwise compute anew.
"""
