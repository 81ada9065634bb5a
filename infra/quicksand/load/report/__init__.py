"""Writes the report of a run as one self-contained HTML page, with inline SVG charts."""
