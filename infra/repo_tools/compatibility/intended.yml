# The intended breaks since the last release: the message of `make compatibility`, and what users gain by it.
# Each needs a step under "When you upgrade" in the changelog. A release empties this file.
"chassis.fixtures.session is gone": &deprecated Deprecated in 1.5.0. Each thing has one name.
"chassis.testing.settle is gone": *deprecated
"chassis.effects: EffectSettings.check_times: Public object was removed": *deprecated
"chassis.effects: Performer.settle: Public object was removed": *deprecated
"chassis.http: idempotent(alone): Parameter was removed": *deprecated
"chassis.data: Transaction.committed: Public object was removed": Not in the manual. Group commit is in one module.
"chassis.data: Query: Base class was removed: [chassis.compat.sessions.FormerQuery] -> []": *deprecated
"chassis.data: Changes: Base class was removed: [chassis.compat.sessions.FormerChanges] -> []": *deprecated
"chassis.data: Transaction: Base class was removed: [chassis.compat.sessions.FormerSession] -> []": *deprecated
"chassis.data: Verdict.RECORD: Public object was removed": It was another name of `IGNORE`.
"chassis.cron: Cron.job(missed): Parameter default was changed: 'latest' -> None": No job skips a run unless it says so.
"metric idempotency_unscoped_replays_total is gone": Such a replay is rejected.
"quicksand lock: --workspace is gone": A project from before 1.3 is converted on 1.5.0.
"quicksand.verify: Window.__init__(until): Parameter was added as required": Only `verify` constructs a window.
"GATEWAYS=: is gone": Only a former target named it. The tests still read it from the environment.
"python -m notification.resend: is gone": The email engine has the command, as `python -m notification resend`.
"python -m payment.resolve: is gone": The payment engine has the command, as `python -m payment resolve-refund`.
