"""A simulated mail server. It stores what it receives by SMTP, and serves it through a subset of Mailpit's API."""
