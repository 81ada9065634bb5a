"""Deprecated APIs that keep programs of earlier releases working. Each use warns, and names its replacement."""
