# Amends infra/quicksand/drill/drills/event-rejected.yml.
measured: 1.0
