title: A payment is missing from the provider's ledger
pattern: Batch beside streaming
question: Is a payment detected that the provider has no record of?
fault:
  server: leader
  begin:
    - -c
    - \connect payments
    - -c
    - >-
      INSERT INTO payments (id, partition, version, status, customer, amount_cents, currency, email, captured_at)
      VALUES ('00000000-0000-7000-8000-00000000bad3', 0, 1, 'captured', 'nobody', 100, 'EUR', 'nobody@shop.example',
      (SELECT max(day) FROM settlements) + interval '12 hours')
    - -c
    - DELETE FROM settlements WHERE day = (SELECT max(day) FROM settlements)
  end:
    - -c
    - \connect payments
    - -c
    - DELETE FROM payments WHERE id = '00000000-0000-7000-8000-00000000bad3'
    - -c
    - DELETE FROM settlements WHERE day = (SELECT max(day) FROM settlements)
symptom:
  query: max(settlement_differences) > 0
  panel: Settlement
alerts: [SettlementDiffers]
recovery: 30
stand_in: true
holds: Each night a job compares all payments of the day with the provider's ledger, and names those that differ.
without: The difference would go undetected, because each event was handled correctly.
