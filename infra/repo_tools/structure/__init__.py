"""Architecture checks, read from the source: layers, import cycles, and the boundary between Quicksand and the shop.

`python -m repo_tools.structure` prints the violations. tests/repository/test_structure.py enforces the same rules.
"""
