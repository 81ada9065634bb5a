"""The fault-injection agent (Compose profile `hands`): injects the faults that need the container engine.

Access to the engine's socket equals root on its host, so the control room does not get it. This small server does, and
only the control room can reach it. It offers six actions on its own project's containers: kill, stop, start, pause,
unpause, and network partition.
"""
