# The template of a service. `quicksand new-service` answers these questions.
# Files ending in .jinja are filled in, the others are copied. tests/projects/scaffold/test_new_service.py compares it with the real services.
_min_copier_version: "9.0"
_envops: {keep_trailing_newline: true, trim_blocks: true, lstrip_blocks: true}

name: {type: str, help: "The service's name, a Python package: shipping"}
listens_to: {type: json, help: "The events that it consumes, if any, each with its type, publisher, vhost and fields"}
emits: {type: str, help: "The event that it publishes, if any: shipment.dispatched.v1"}
effect: {type: str, default: "", help: "Whom it calls in the outside world, if anybody: carrier"}
thing: {type: str, help: "What one of its rows is called: shipment"}
things: {type: str, help: "What several are called: shipments"}
port_offset: {type: int, help: "The first of its ports in a native stack: 60"}
routes: {type: bool, default: true, help: "Whether it has an HTTP API"}

# Derived values, which are not asked.
manual: {type: str, when: false, default: docs}  # its folder, from the project's root
done: {type: str, when: false, default: "{{ emits.split('.')[1] if emits else 'done' }}"}
refused: {type: str, when: false, default: "{{ 'rejected' if done == 'refused' else 'refused' }}"}
Thing: {type: str, when: false, default: "{{ thing | capitalize }}"}
Effect: {type: str, when: false, default: "{{ effect | capitalize }}"}
Told: {type: str, when: false, default: "{{ emits.split('.')[:2] | join('_') | replace('_', ' ') | title | replace(' ', '') }}"}
# The variable for a row, unless the code needs that word otherwise.
row:
  type: str
  when: false
  default: >-
    {{ 'row' if thing in ('body', 'call', 'caller', 'customer', 'emit', 'limit', 'page', 'request', 'answer', 'id')
    or thing == things else thing }}
# Each event with its class, and the status to which it leads: its verb, unless another status has that name.
heard:
  type: json
  when: false
  default: >-
    {% set taken = ['waiting', done, refused] %}
    [{% for event in listens_to %}
    {% set noun, verb = event.type.split('.')[:2] %}
    {% set status = ('waiting' if effect else done) if loop.first else (noun ~ '_' ~ verb if verb in taken else verb) %}
    {% set _ = taken.append(status) %}
    {{ dict(event, status=status, Class=(noun ~ ' ' ~ verb) | replace('_', ' ') | title | replace(' ', ''),
    has_customer='customer' in event.fields) | tojson }}{{ '' if loop.last else ',' }}
    {% endfor %}]
statuses:
  type: json
  when: false
  default: "{{ ((['waiting', done, refused] if effect else [done]) + heard[1:] | map(attribute='status') | list) | tojson }}"
first: {type: str, when: false, default: "{{ 'waiting' if effect else done }}"}  # the status of a new row
# Whether a new row always has a customer.
owned: {type: bool, when: false, default: "{{ not heard or heard[0].has_customer }}"}
Customer: {type: str, when: false, default: "{{ 'str | None' if heard | rejectattr('has_customer') | list else 'str' }}"}
