"""edXML, the package of QCVN 102:2016: written strictly, read leniently."""
