"""The drill campaign: each fault is injected once and recorded, and the tests judge the recording."""
