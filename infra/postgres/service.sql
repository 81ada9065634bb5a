-- One service: its database, the owner who makes the tables, the app that uses them. The verifier looks, nobody else gets in.
-- Called by services.sql with :service, :database and, optionally, :extensions with commas between them.
-- If :keep_passwords is defined, only a role without a password gets one.

\set owner :service _owner
\set app :service _app
\set owner_password `head -n 1 "$SECRETS"/:'owner' | tr -d '\r\n'`
\set app_password `head -n 1 "$SECRETS"/:'app' | tr -d '\r\n'`

-- A renamed service takes over the roles that have its database, once their service is retired. Else two would use it.
SELECT CASE WHEN rolcanlogin
    THEN format('DO $$ BEGIN RAISE %L; END $$', format(
        'the database %s of %s belongs to the service %s: see "Renaming a service" in the manual, how-to/services.md',
        datname, :'service', left(rolname, -6)))
    ELSE format('ALTER ROLE %1$I RENAME TO %2$I; ALTER ROLE %2$I PASSWORD NULL; '
                'ALTER ROLE %3$I RENAME TO %4$I; ALTER ROLE %4$I PASSWORD NULL',
                rolname, :'owner', left(rolname, -6) || '_app', :'app') END
FROM pg_database JOIN pg_roles ON pg_roles.oid = datdba
WHERE datname = :'database' AND rolname ~ '_owner$' AND to_regrole(quote_ident(:'owner')) IS NULL \gexec

SELECT format('CREATE ROLE %I LOGIN', role) FROM (VALUES (:'owner'), (:'app')) wanted (role)
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = role) \gexec
SELECT format('CREATE DATABASE %I OWNER %I', :'database', :'owner')
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'database') \gexec

\connect :"database"
SET synchronous_commit = local;
SET log_statement = 'none';  -- as in bootstrap.sql: passwords
SET log_min_duration_statement = -1;
SET log_min_error_statement = 'panic';
-- In one transaction: a migration may wait for its password, and what it creates before the rights are there has none.
BEGIN;
ALTER ROLE :"owner" LOGIN;  -- a service that was retired may come back
ALTER ROLE :"app" LOGIN;
SELECT NOT :{?keep_passwords} OR rolpassword IS NULL AS sets_owner FROM pg_authid WHERE rolname = :'owner' \gset
SELECT NOT :{?keep_passwords} OR rolpassword IS NULL AS sets_app FROM pg_authid WHERE rolname = :'app' \gset
\if :sets_owner
    ALTER ROLE :"owner" PASSWORD :'owner_password';
\endif
\if :sets_app
    ALTER ROLE :"app" PASSWORD :'app_password';
\endif

-- A frozen process must not wedge a partition: its open transaction ends, and nobody waits long for its locks. Nor for
-- the owner's: whoever comes later waits behind whoever waits.
ALTER ROLE :"owner" SET idle_in_transaction_session_timeout = '10s';
ALTER ROLE :"owner" SET lock_timeout = '5s';
ALTER ROLE :"app" SET idle_in_transaction_session_timeout = '10s';
ALTER ROLE :"app" SET lock_timeout = '5s';

REVOKE ALL ON DATABASE :"DBNAME" FROM PUBLIC;
GRANT CONNECT ON DATABASE :"DBNAME" TO :"app", verifier;

ALTER SCHEMA public OWNER TO :"owner";
REVOKE ALL ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO :"app", verifier;

-- For everything that the owner's migrations will ever create.
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA public
    GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO :"app";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA public GRANT USAGE ON SEQUENCES TO :"app";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA public GRANT EXECUTE ON FUNCTIONS TO :"app";
ALTER DEFAULT PRIVILEGES FOR ROLE :"owner" IN SCHEMA public GRANT SELECT ON TABLES TO verifier;

-- Most extensions need a superuser, which a migration is not.
\if :{?extensions}
    SELECT format('CREATE EXTENSION IF NOT EXISTS %I CASCADE', name) FROM unnest(string_to_array(:'extensions', ',')) name
    WHERE NOT EXISTS (SELECT FROM pg_extension WHERE extname = name) \gexec
    \unset extensions
\endif
COMMIT;
