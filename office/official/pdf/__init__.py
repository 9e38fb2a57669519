"""The PDF: words become strips, strips fill pages, and the file is made fit for an archive."""
