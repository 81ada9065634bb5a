"""The messaging topology, generated from the services' events, applied to the broker, and compared with it.

`python -m quicksand.topology --help` lists the commands. They need only the standard library, the chassis' crash points
and the committed definitions.json: the jobs' image has nothing else.
"""
