"""Drills (chaos experiments): a fault is injected under load, and its effects are compared with what was declared.

- Declarations: `files` finds the drills' YAML files, `declared` loads them, and `roles` chooses the services that a
  built-in drill targets. `extension` loads a project's additions.
- Faults are defined in `faults`, `broker`, `gray` and `mistakes`. `safety` and `journal` ensure that they are undone.
- Running drills: `running` starts the load, and `campaign` injects one fault after another. `monitor` and `recovery`
  observe the effects, and `progress` prints them. `chaos` and `comparison` are the other experiments.
- Afterwards: `results` records and judges the observations. `published` and `pictures` put them into the manual.
- For the control room: `offers` lists the available faults, and `controlled` runs one.
"""
