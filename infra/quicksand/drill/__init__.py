"""Drills (chaos experiments): a fault is injected under load, and its effects are compared with what was declared.

- Declarations: `declared`, read from `files` with `roles`. A project adds to them in its `extension`.
- Faults: `faults`, `broker`, `gray`, `mistakes`. `safety` and `journal` ensure that each one is undone.
- Running drills: `running` starts the load, and a `campaign` injects one fault after another. It observes them through
  `monitor` and `recovery`, and reports its `progress`. `chaos` and `comparison` are the other experiments.
- Afterwards: the `results` are recorded and judged. The manual shows the `published` ones, and their `pictures`.
- The control room lists the `offers`, and runs one through `controlled`.
"""
