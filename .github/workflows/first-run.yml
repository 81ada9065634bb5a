# What a newcomer does: the official images, the newest engine, no cache. Once a week, too: images and engine move on.
name: first run

on:
  pull_request:
  schedule:
    - cron: "0 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: docker compose up --wait --wait-timeout 600
      - run: docker compose run --rm tools demo
      - run: docker compose run --rm tools load smoke --rate 5 --duration 15
      - uses: actions/setup-python@v6
      - run: make up demo RUNTIME=compose
      - if: failure()
        run: docker compose ps --all && docker compose logs --tail 50
      - run: docker compose down --volumes
        if: always()
