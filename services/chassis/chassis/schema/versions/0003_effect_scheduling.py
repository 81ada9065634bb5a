"""Whose work an effect is, and whether it yields to other effects. Older code writes and reads neither."""

STATEMENTS = ("ALTER TABLE effects ADD COLUMN tenant text, ADD COLUMN background boolean NOT NULL DEFAULT false",)
