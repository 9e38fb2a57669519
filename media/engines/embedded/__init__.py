"""The built-in engine, which forwards RTP in the media process itself."""
