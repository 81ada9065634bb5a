"""Tests with programs from conda-forge. They need `micromamba`, so `make test` leaves them out."""
