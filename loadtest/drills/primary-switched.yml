title: The primary hands over to the standby
pattern: Primary-replica and failover
question: Is an order lost when the other database takes over?
button: Switch Postgres over
seen: Orders wait for a moment. Then the other node leads.
fault: {action: failover, targets: [leader]}
symptom:
  query: sum(changes(patroni_primary[1m])) > 0
  panel: Roles of the Postgres nodes
recovery: 30
holds: >-
  The primary stops before the standby leads, and the standby has every commit. The services find the new primary, and
  run again what was broken off.
without: Every change to the primary's machine would close the shop for as long as it takes.
