"""Mails that a stack of the first format has left unsent: their effects get today's names of the fields."""

from alembic import op

revision = "0002"
down_revision = "0001"
compatible_from = "0001"


def upgrade() -> None:
    op.execute("""
        UPDATE effects SET payload = payload || jsonb_build_object(
            'template', payload -> 'kind',
            'amount_cents', coalesce(payload -> 'amount_cents', payload -> 'total_cents'))
        WHERE kind = 'mail' AND payload ? 'kind'
          AND (done_at IS NULL OR EXISTS (SELECT FROM parked WHERE parked.id = effects.id))
    """)
