"""Rows that outlive a restore, because they record facts about the outside world.

See docs/how-to/backups.md.
"""

from chassis.restores.carried import CarriedOver

__all__ = ["CarriedOver"]
