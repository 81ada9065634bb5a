# The shop's load profiles. They add to Quicksand's (infra/quicksand/load/profiles.yml), or replace the one of the same
# name. `mix` and `shelf` are fields of the shop's load script: shop/journeys/options.py.
surge:
  what: "ten times as many for a minute, all after one product of which there is not enough: on-sale"
  phases: [[0.15, 20], [1.5, 60], [0.15, 20]]
  mix: {browses_per_order: 0.5}
  shelf: {hot: 1, hot_share: 1.0, on_sale: true}
  gates:
    errors: 0.01
    refused: null
    rejected: null  # orders for a sold-out product get a 409
    objectives: false
    place_p95: 5.0
    place_p99: 10.0
    complete_p95: 30.0
    backlog: 60
    unasked: null
skew:
  what: "two minutes at 60 %, nine orders of ten for two products"
  phases: [[0.6, 120]]
  shelf: {products: 50, hot: 2, hot_share: 0.9}
read-heavy:
  what: "two minutes at 20 %, twenty visitors who only look for each order"
  phases: [[0.2, 120]]
  mix: {browses_per_order: 20}
confirmations:
  what: "two minutes at a third of the capacity, and a third of the cards need the customer's confirmation"
  phases: [[0.33333, 120]]
  mix: {confirmations: 0.33333}
