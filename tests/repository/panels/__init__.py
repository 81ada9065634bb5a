"""The dashboards' pictures for the manual."""
