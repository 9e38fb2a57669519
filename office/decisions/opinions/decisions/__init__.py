"""The Standing Committee or a committee decides in writing (biểu quyết bằng văn bản)."""
