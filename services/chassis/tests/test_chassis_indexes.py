"""Which indexes the SQL of migrations leaves. tests/shop/operations/test_indexes.py compares them with a database."""

import pytest

from chassis.schema.indexes import indexes_created_by

MADE = "CREATE UNIQUE INDEX by_size ON things (size)\n  WHERE colour IS NOT NULL; -- not CREATE INDEX a ON b (c);\n"


@pytest.mark.parametrize(
    "later",
    [
        "DROP INDEX IF EXISTS other, by_size",
        "ALTER INDEX by_size RENAME TO other",
        "DROP TABLE things",
        "ALTER TABLE things RENAME TO others",
        "ALTER TABLE things DROP COLUMN colour",
        "ALTER TABLE things RENAME size TO length",
        "DROP FUNCTION length_of CASCADE",
    ],
)
def test_an_index_that_a_later_migration_may_have_removed_is_not_expected(later: str) -> None:
    assert indexes_created_by(MADE + later) == []


@pytest.mark.parametrize(
    "later",
    [
        "DROP INDEX other",
        "ALTER TABLE others DROP COLUMN size",
        "ALTER TABLE things DROP COLUMN weight",
        "ALTER TABLE things ALTER COLUMN size DROP NOT NULL",
        "CREATE FUNCTION f() RETURNS void AS $$ BEGIN; CREATE INDEX a ON b (c); DROP TABLE things; END $$",
    ],
)
def test_other_changes_leave_it_expected(later: str) -> None:
    statements = [index.statement for index in indexes_created_by(MADE + later)]
    assert statements == ["CREATE UNIQUE INDEX by_size ON things (size) WHERE colour IS NOT NULL"]
