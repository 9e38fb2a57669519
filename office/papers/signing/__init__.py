"""Signatures on outgoing papers, and the check of any signed PDF.

To *issue* a paper is to add its number, date and seal, each as a signature. A *stamp* is what one
signature field shows, and the *holder* is whose certificate must sign. A *token* is a USB key.
"""
