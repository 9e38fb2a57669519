"""Reports taken down at a counter or on the telephone, and the slip that the person keeps."""
