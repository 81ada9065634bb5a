"""`quicksand story`: everything that the services have stored and logged about one subject, in causal order."""
