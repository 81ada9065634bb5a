"""Tools for Quicksand's own repository: generators, checks and releases. They are not in the wheel or in an image."""
