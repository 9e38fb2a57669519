"""Signing that the signer confirms on a phone, through VNPT SmartCA or Viettel MySign.

A *batch* is the papers that one signer confirms in one go. A *credential* is one of their keys at
the service.
"""
