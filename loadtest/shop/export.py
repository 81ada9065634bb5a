"""Sample data and README commands that `quicksand export-service` uses for the shop's services."""

# The values of fields in sample events.
SAMPLES = {"currency": "EUR", "email": "me@shop.example", "payment_token": "tok_ok"}
# By service: the shell commands in the exported README. They create an aggregate and set `id` to its id.
# For a service without an entry, the README publishes a sample event instead.
FIRST_STEPS = {
    "order": r"""admin=$(docker compose run --rm tools token admin --scope admin | tail -n 1)
curl -s -X PUT localhost:8080/products/concert -H "Authorization: Bearer $admin" -H 'Content-Type: application/json' \
     -d '{"name": "Concert", "price_cents": 4500, "stocked": 100}'
order=$(curl -s localhost:8080/orders -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \
     -H "Idempotency-Key: $(date +%s)" \
     -d '{"items": [{"sku": "concert", "quantity": 1}], "payment_token": "tok_ok", "email": "me@shop.example"}')
id=$(echo "$order" | cut -d '"' -f 4)
docker compose run --rm tools publish payment.captured.v1 --subject "$id"
""",
}
