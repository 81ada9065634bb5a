"""Checks backward compatibility: finds what a release offered that has since been removed or changed."""
