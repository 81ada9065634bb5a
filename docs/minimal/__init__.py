"""The shop's saga in its smallest correct form, without the chassis. README.md walks through it."""
