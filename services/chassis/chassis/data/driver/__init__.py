"""Runs statements: the pool, the direct path to asyncpg, and the private attributes that both need."""
