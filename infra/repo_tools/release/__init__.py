"""Builds a release: images in a registry, and a bundle that runs without a clone. CONTRIBUTING.md has the steps."""
