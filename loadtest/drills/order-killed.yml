# Amends infra/quicksand/drill/drills/SERVICE-killed.yml.
pattern: Idempotency key
question: Is an order lost, or placed twice, when its service dies before it responds?
holds: An order is committed before the response, together with the idempotency key that the client retries with.
without: A client that retries would have two orders, or none.
