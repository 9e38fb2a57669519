"""The register of incoming papers: số đến, who deals with each, and by when."""
