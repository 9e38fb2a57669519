"""Signing that the signer confirms on a phone, through VNPT SmartCA or Viettel MySign."""
