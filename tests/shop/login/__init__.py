"""Login at a certified OpenID Connect provider, from a browser on another origin."""
