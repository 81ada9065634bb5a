# The files that a separate repository needs, besides those that `quicksand export-service` copies.
_min_copier_version: "9.0"
_envops: {keep_trailing_newline: true, trim_blocks: true, lstrip_blocks: true}

name: {type: str, help: "The service that it is for: shipping"}
simulators: {type: yaml, default: [], help: "The simulators of the outside world that it needs: [carrier]"}
consumes: {type: yaml, default: [], help: "The events that it consumes: [booking.confirmed.v1]"}
shown_at: {type: str, help: "The path that shows what became of the first of them, whose subject is $id"}
first_steps: {type: str, default: "", help: "Shell lines that set $id, instead of publishing a sample"}
chassis: {type: str, help: "Where pip finds the chassis"}
version: {type: str, help: "The chassis' version: 1.0.0"}
