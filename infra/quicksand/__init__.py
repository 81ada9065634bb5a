"""The tools that run, test and inspect a stack. They are generic: `base.project` reads what a project declares."""
