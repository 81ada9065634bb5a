BEGIN TRANSACTION;
CREATE TABLE charges (
    key TEXT PRIMARY KEY, status TEXT NOT NULL, amount_cents INTEGER NOT NULL,
    currency TEXT, decline_reason TEXT, fingerprint TEXT,
    id TEXT, card TEXT, failed_refunds INTEGER, refund_due REAL, refund_fails INTEGER, changed_at TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO "charges" VALUES('01a2cdc5-db2a-73f4-8500-3914c62b99d9','captured',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_30451b815480f470e8f31aad',NULL,0,NULL,0,'2026-12-31T20:23:46.315+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-dca5-723b-acd2-1283f486c018','declined',4500,'EUR','card_declined','1831d936f2ba5924d82014e58521cdb9','ch_647d17d9729995a203e6c433',NULL,0,NULL,0,'2026-12-31T20:23:46.405+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-dd1c-7403-856f-1a5ff2f65caf','captured',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_37033a589bccf26b459e8cf9',NULL,0,NULL,0,'2026-12-31T20:23:46.461+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-ddb3-7793-b861-a675063caba8','refunded',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_bcb4ed3d861c1584e40072dd',NULL,0,NULL,0,'2026-12-31T20:23:49.014+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-dec5-748e-8bde-d7de190d0838','voided',0,NULL,NULL,NULL,NULL,NULL,0,NULL,0,'2026-12-31T20:23:47.892+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-ee3b-7232-b880-1032a020c77a','captured',4500,'EUR',NULL,'2038b4e5d86987822c3c06aa3b77ac4f','ch_3908593698f9bc0563b41c76','tok_3ds',0,NULL,0,'2026-12-31T20:23:51.590+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7','requires_action',4500,'EUR',NULL,'2038b4e5d86987822c3c06aa3b77ac4f','ch_5ff9b5ebd5c8cd1a9963cee4','tok_3ds',0,NULL,0,'2026-12-31T20:23:51.055+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-ef44-73a6-8d7b-6c9dcce67812','refund_pending',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_b7b6b3f854c5d7a11fab06fb',NULL,0,1.79874869323987674708e+09,0,'2026-12-31T20:23:53.239+00:00');
INSERT INTO "charges" VALUES('01a2cdc5-f99b-75cb-be3e-01aa2031cb23','captured',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_ee4dfb24b381a3d231bd81ef',NULL,0,NULL,0,'2026-12-31T20:23:53.915+00:00');
CREATE TABLE ledger (
    n INTEGER PRIMARY KEY, key TEXT NOT NULL, kind TEXT NOT NULL,
    amount_cents INTEGER NOT NULL, currency TEXT, at TEXT NOT NULL
) STRICT;
INSERT INTO "ledger" VALUES(1,'01a2cdc5-db2a-73f4-8500-3914c62b99d9','capture',4500,'EUR','2026-12-31T20:23:46.315+00:00');
INSERT INTO "ledger" VALUES(2,'01a2cdc5-dca5-723b-acd2-1283f486c018','decline',4500,'EUR','2026-12-31T20:23:46.405+00:00');
INSERT INTO "ledger" VALUES(3,'01a2cdc5-dd1c-7403-856f-1a5ff2f65caf','capture',4500,'EUR','2026-12-31T20:23:46.461+00:00');
INSERT INTO "ledger" VALUES(4,'01a2cdc5-ddb3-7793-b861-a675063caba8','capture',4500,'EUR','2026-12-31T20:23:46.732+00:00');
INSERT INTO "ledger" VALUES(5,'01a2cdc5-dec5-748e-8bde-d7de190d0838','void',0,NULL,'2026-12-31T20:23:47.892+00:00');
INSERT INTO "ledger" VALUES(6,'01a2cdc5-ddb3-7793-b861-a675063caba8','refund',4500,'EUR','2026-12-31T20:23:49.014+00:00');
INSERT INTO "ledger" VALUES(7,'01a2cdc5-ef44-73a6-8d7b-6c9dcce67812','capture',4500,'EUR','2026-12-31T20:23:51.133+00:00');
INSERT INTO "ledger" VALUES(8,'01a2cdc5-ee3b-7232-b880-1032a020c77a','capture',4500,'EUR','2026-12-31T20:23:51.590+00:00');
INSERT INTO "ledger" VALUES(9,'01a2cdc5-f99b-75cb-be3e-01aa2031cb23','capture',4500,'EUR','2026-12-31T20:23:53.915+00:00');
CREATE TABLE requests (
    n INTEGER PRIMARY KEY, key TEXT NOT NULL, command TEXT NOT NULL, amount_cents INTEGER NOT NULL, currency TEXT,
    payment_token TEXT, status INTEGER NOT NULL, outcome TEXT NOT NULL, fault TEXT, seconds REAL NOT NULL,
    at TEXT NOT NULL
) STRICT;
INSERT INTO "requests" VALUES(1,'01a2cdc5-db2a-73f4-8500-3914c62b99d9','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0198,'2026-12-31T20:23:46.315+00:00');
INSERT INTO "requests" VALUES(2,'01a2cdc5-dca5-723b-acd2-1283f486c018','charge',4500,'EUR','tok_declined',201,'declined',NULL,0.0005,'2026-12-31T20:23:46.405+00:00');
INSERT INTO "requests" VALUES(3,'01a2cdc5-dd1c-7403-856f-1a5ff2f65caf','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0005,'2026-12-31T20:23:46.461+00:00');
INSERT INTO "requests" VALUES(4,'01a2cdc5-ddb3-7793-b861-a675063caba8','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0005,'2026-12-31T20:23:46.732+00:00');
INSERT INTO "requests" VALUES(5,'01a2cdc5-dec5-748e-8bde-d7de190d0838','void',0,NULL,NULL,200,'voided',NULL,0.0005,'2026-12-31T20:23:47.892+00:00');
INSERT INTO "requests" VALUES(6,'01a2cdc5-ddb3-7793-b861-a675063caba8','refund',0,NULL,NULL,200,'refunded',NULL,0.0005,'2026-12-31T20:23:49.014+00:00');
INSERT INTO "requests" VALUES(7,'01a2cdc5-dec5-748e-8bde-d7de190d0838','charge',4500,'EUR','tok_slow',200,'voided',NULL,3.0046,'2026-12-31T20:23:50.532+00:00');
INSERT INTO "requests" VALUES(8,'01a2cdc5-ee3b-7232-b880-1032a020c77a','charge',4500,'EUR','tok_3ds',201,'requires_action',NULL,0.0051,'2026-12-31T20:23:50.791+00:00');
INSERT INTO "requests" VALUES(9,'01a2cdc5-ee9d-73ea-9ee5-d4ae00f0e0a7','charge',4500,'EUR','tok_3ds',201,'requires_action',NULL,0.0004,'2026-12-31T20:23:51.055+00:00');
INSERT INTO "requests" VALUES(10,'01a2cdc5-ef44-73a6-8d7b-6c9dcce67812','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0004,'2026-12-31T20:23:51.133+00:00');
INSERT INTO "requests" VALUES(11,'01a2cdc5-ef44-73a6-8d7b-6c9dcce67812','refund',0,NULL,NULL,200,'refund_pending',NULL,0.0005,'2026-12-31T20:23:53.239+00:00');
INSERT INTO "requests" VALUES(12,'01a2cdc5-f99b-75cb-be3e-01aa2031cb23','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0065,'2026-12-31T20:23:53.915+00:00');
CREATE TABLE webhooks (
    n INTEGER PRIMARY KEY, id TEXT NOT NULL, body BLOB NOT NULL, due REAL NOT NULL
) STRICT;
CREATE UNIQUE INDEX challenged ON charges (id) WHERE card = 'tok_3ds';
CREATE INDEX pending_refunds ON charges (refund_due) WHERE refund_due IS NOT NULL;
CREATE UNIQUE INDEX each_kind_once_per_key ON ledger (key, kind);
CREATE INDEX by_day ON ledger (substr(at, 1, 10), n);
COMMIT;
