"""Signing through VGCASignService, the Cipher Committee's plug-in on the signer's PC."""
