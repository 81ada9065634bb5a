"""The README's first commands on a bare Debian."""
