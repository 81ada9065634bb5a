# Amends infra/quicksand/drill/drills/SERVICE-frozen.yml.
button: Freeze payment
seen: Orders pile up in front of payment, which still seems to be there.
