"""The villages, the outlines of the communes and the vector map that the province brings."""
