BEGIN TRANSACTION;
CREATE TABLE charges (
    key TEXT PRIMARY KEY, status TEXT NOT NULL, amount_cents INTEGER NOT NULL,
    currency TEXT, decline_reason TEXT, fingerprint TEXT,
    id TEXT, card TEXT, failed_refunds INTEGER, refund_due REAL, refund_fails INTEGER, changed_at TEXT,
    card_to_save TEXT, parts TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO "charges" VALUES('01a2db1e-b608-72ca-8358-9c2662727fd6','captured',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_739e57484be9329f74a0b0b0',NULL,0,NULL,0,'2027-01-03T10:35:53.017+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-b6af-7773-ad7e-0ea92d9a9e63','declined',4500,'EUR','card_declined','1831d936f2ba5924d82014e58521cdb9','ch_c9312f9f4afaa9ef910d538a',NULL,0,NULL,0,'2027-01-03T10:35:53.057+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-b705-74ad-b383-00397e73077f','captured',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_c5ce744a198ef16fd46703a3',NULL,0,NULL,0,'2027-01-03T10:35:53.082+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba','refunded',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_1a2ce1d8c8523c0951f615a5',NULL,0,NULL,0,'2027-01-03T10:35:53.906+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-b7a2-70f5-97db-ee0eee62b058','voided',0,NULL,NULL,NULL,NULL,NULL,0,NULL,0,'2027-01-03T10:35:53.334+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da','captured',4500,'EUR',NULL,'2038b4e5d86987822c3c06aa3b77ac4f','ch_a3428efdc8912e617ed68821','tok_3ds',0,NULL,0,'2027-01-03T10:36:08.095+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-ee93-76aa-918d-279fb06cc235','requires_action',4500,'EUR',NULL,'2038b4e5d86987822c3c06aa3b77ac4f','ch_a1ea63c7dd52e17b41cdd83e','tok_3ds',0,NULL,0,'2027-01-03T10:36:07.654+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-ef02-7295-9e9e-f641980aa33d','refund_pending',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_f9c9202e55c6315f8b5739f0',NULL,0,1.79897262913120508189e+09,0,'2027-01-03T10:36:09.131+00:00',NULL,NULL);
INSERT INTO "charges" VALUES('01a2db1e-f6a6-7192-8c39-64c996436e59','captured',4500,'EUR',NULL,'3d17545530a6f30714dbc8bad0750126','ch_a171be7f306dbe18715e55ad',NULL,0,NULL,0,'2027-01-03T10:36:09.438+00:00',NULL,NULL);
CREATE TABLE ledger (
    n INTEGER PRIMARY KEY, key TEXT NOT NULL, kind TEXT NOT NULL,
    amount_cents INTEGER NOT NULL, currency TEXT, at TEXT NOT NULL, part TEXT
) STRICT;
INSERT INTO "ledger" VALUES(1,'01a2db1e-b608-72ca-8358-9c2662727fd6','capture',4500,'EUR','2027-01-03T10:35:53.017+00:00',NULL);
INSERT INTO "ledger" VALUES(2,'01a2db1e-b6af-7773-ad7e-0ea92d9a9e63','decline',4500,'EUR','2027-01-03T10:35:53.057+00:00',NULL);
INSERT INTO "ledger" VALUES(3,'01a2db1e-b705-74ad-b383-00397e73077f','capture',4500,'EUR','2027-01-03T10:35:53.082+00:00',NULL);
INSERT INTO "ledger" VALUES(4,'01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba','capture',4500,'EUR','2027-01-03T10:35:53.203+00:00',NULL);
INSERT INTO "ledger" VALUES(5,'01a2db1e-b7a2-70f5-97db-ee0eee62b058','void',0,NULL,'2027-01-03T10:35:53.334+00:00',NULL);
INSERT INTO "ledger" VALUES(6,'01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba','refund',4500,'EUR','2027-01-03T10:35:53.906+00:00',NULL);
INSERT INTO "ledger" VALUES(7,'01a2db1e-ef02-7295-9e9e-f641980aa33d','capture',4500,'EUR','2027-01-03T10:36:07.728+00:00',NULL);
INSERT INTO "ledger" VALUES(8,'01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da','capture',4500,'EUR','2027-01-03T10:36:08.095+00:00',NULL);
INSERT INTO "ledger" VALUES(9,'01a2db1e-f6a6-7192-8c39-64c996436e59','capture',4500,'EUR','2027-01-03T10:36:09.438+00:00',NULL);
CREATE TABLE requests (
    n INTEGER PRIMARY KEY, key TEXT NOT NULL, command TEXT NOT NULL, amount_cents INTEGER NOT NULL, currency TEXT,
    payment_token TEXT, status INTEGER NOT NULL, outcome TEXT NOT NULL, fault TEXT, seconds REAL NOT NULL,
    at TEXT NOT NULL
) STRICT;
INSERT INTO "requests" VALUES(1,'01a2db1e-b608-72ca-8358-9c2662727fd6','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0009,'2027-01-03T10:35:53.017+00:00');
INSERT INTO "requests" VALUES(2,'01a2db1e-b6af-7773-ad7e-0ea92d9a9e63','charge',4500,'EUR','tok_declined',201,'declined',NULL,0.0004,'2027-01-03T10:35:53.057+00:00');
INSERT INTO "requests" VALUES(3,'01a2db1e-b705-74ad-b383-00397e73077f','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0004,'2027-01-03T10:35:53.082+00:00');
INSERT INTO "requests" VALUES(4,'01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0004,'2027-01-03T10:35:53.203+00:00');
INSERT INTO "requests" VALUES(5,'01a2db1e-b7a2-70f5-97db-ee0eee62b058','void',0,NULL,NULL,200,'voided',NULL,0.0004,'2027-01-03T10:35:53.334+00:00');
INSERT INTO "requests" VALUES(6,'01a2db1e-b76c-76a1-a6db-dcfe7cf1d0ba','refund',0,NULL,NULL,200,'refunded',NULL,0.0049,'2027-01-03T10:35:53.906+00:00');
INSERT INTO "requests" VALUES(7,'01a2db1e-b7a2-70f5-97db-ee0eee62b058','charge',4500,'EUR','tok_slow',200,'voided',NULL,3.0006,'2027-01-03T10:35:56.250+00:00');
INSERT INTO "requests" VALUES(8,'01a2db1e-ee3a-74bf-9a3a-04b1bf3ad6da','charge',4500,'EUR','tok_3ds',201,'requires_action',NULL,0.0004,'2027-01-03T10:36:07.244+00:00');
INSERT INTO "requests" VALUES(9,'01a2db1e-ee93-76aa-918d-279fb06cc235','charge',4500,'EUR','tok_3ds',201,'requires_action',NULL,0.0004,'2027-01-03T10:36:07.654+00:00');
INSERT INTO "requests" VALUES(10,'01a2db1e-ef02-7295-9e9e-f641980aa33d','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0004,'2027-01-03T10:36:07.728+00:00');
INSERT INTO "requests" VALUES(11,'01a2db1e-ef02-7295-9e9e-f641980aa33d','refund',0,NULL,NULL,200,'refund_pending',NULL,0.0004,'2027-01-03T10:36:09.131+00:00');
INSERT INTO "requests" VALUES(12,'01a2db1e-f6a6-7192-8c39-64c996436e59','charge',4500,'EUR','tok_ok',201,'captured',NULL,0.0004,'2027-01-03T10:36:09.438+00:00');
CREATE TABLE webhooks (
    n INTEGER PRIMARY KEY, id TEXT NOT NULL, body BLOB NOT NULL, due REAL NOT NULL
) STRICT;
CREATE UNIQUE INDEX challenged ON charges (id) WHERE card = 'tok_3ds';
CREATE INDEX pending_refunds ON charges (refund_due) WHERE refund_due IS NOT NULL;
CREATE INDEX with_parts ON charges (key) WHERE parts IS NOT NULL;
CREATE UNIQUE INDEX each_move_once ON ledger (key, kind, coalesce(part, ''));
CREATE INDEX by_day ON ledger (substr(at, 1, 10), n);
CREATE INDEX requests_by_key ON requests (key);
COMMIT;
