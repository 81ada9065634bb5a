"""Documents in folders, whose trigger counts them."""

from alembic import op

from chassis.schema import create_chassis_tables

revision, down_revision = "0001", None


def upgrade():
    create_chassis_tables()
    op.execute("CREATE TABLE documents (id uuid PRIMARY KEY, partition smallint, version int, body text)")
    op.execute("CREATE TABLE folders (id int PRIMARY KEY, pages int)")
    op.execute("CREATE TABLE pages (id int PRIMARY KEY, folder_id int REFERENCES folders ON DELETE CASCADE)")
    op.execute("""
        CREATE FUNCTION count_pages() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            UPDATE folders SET pages = (SELECT count(*) FROM pages WHERE folder_id = folders.id); RETURN NULL;
        END $$""")
    op.execute("CREATE TRIGGER counted AFTER INSERT OR DELETE ON pages EXECUTE FUNCTION count_pages()")
