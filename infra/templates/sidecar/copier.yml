# The template of a sidecar. `quicksand new-sidecar` answers these questions.
_min_copier_version: "9.0"
_envops: {keep_trailing_newline: true, trim_blocks: true, lstrip_blocks: true}

name: {type: str, help: "The service's name, a Python package: library"}
emits: {type: json, help: "The types of the application's events, by the names of their classes"}
hosts: {type: str, help: "The application's Postgres server: db.example.com:5432"}
database: {type: str, help: "The application's database"}
role: {type: str, help: "The application's role"}
tls: {type: bool, help: "Whether that server is used with TLS"}
ca_file: {type: str, default: "", help: "The certificate of that server's private CA: library/database-ca.crt"}
port_offset: {type: int, help: "The first of its ports in a native stack: 60"}
manual: {type: str, when: false, default: docs}  # its folder, from the project's root
