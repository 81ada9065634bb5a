"""Custom templates replace the built-in ones, values are escaped, and a mistake is named with its file and line."""

import os
import subprocess
import sys
from email import message_from_bytes, policy
from uuid import uuid4

import pytest

from chassis.effects import EffectSettings, RetryableError, effect_guard
from chassis.testing import attempt_at
from notification.handlers import emails
from quicksand_email.effects import MailSender
from quicksand_email.mail import Mailer
from quicksand_email.templates import BrokenTemplateError, Templates, compose

CATALOG = emails.catalog
FACTS = {"template": "order_confirmed", "order_id": uuid4(), "amount_cents": 2500, "currency": "EUR"}
TEXT, HTML = "order_confirmed.txt", "order_confirmed.html"


@pytest.fixture
def custom(tmp_path):
    def load(files):
        for name, content in files.items():
            (tmp_path / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return Templates(CATALOG, tmp_path)

    return load


def sent(templates, email="a@b.example"):
    """The subject, and the content of each part."""
    mail = message_from_bytes(
        compose(uuid4(), email=email, templates=templates, **FACTS).message, policy=policy.default
    )
    return [mail["Subject"], *(part.get_content() for part in mail.walk() if not part.is_multipart())]


def test_a_custom_layout_surrounds_the_built_in_content(custom):
    layout = "<main>{% block message %}{% endblock %}</main>{% include '_footer.html' %}"
    subject, text, html = sent(custom({"layout.html": layout, "_footer.html": "Bye", "._layout.html": b"\xff"}))
    assert [subject, text] == sent(Templates(CATALOG))[:2]
    assert html.startswith("<main>Thank you.")
    assert html.endswith("</main>Bye")


def test_a_custom_text_is_not_hidden_behind_the_built_in_html(custom):
    assert sent(custom({TEXT: "Danke\n\nSchön\n"})) == ["Danke", "Schön\n"]


def test_the_html_part_is_made_from_the_text(custom):
    text = "Paid <now>\n\n{{ money(amount_cents, currency) }} & <b>\n\nSee https://shop.example/?a=1&b=2.\n"
    layout = "<h1>{% block heading %}{% endblock %}</h1>{% block message %}{% endblock %}"
    link = "https://shop.example/?a=1&amp;b=2"
    assert sent(custom({TEXT: text, "layout.html": layout}))[2] == (
        f'<h1>Paid &lt;now&gt;</h1>25.00 EUR &amp; &lt;b&gt;<br>\n<br>\nSee <a href="{link}" rel="noopener">{link}</a>.'
    )


@pytest.mark.parametrize(
    ("expression", "name", "shown"),
    [
        ("name", "Ann\nSmith", "Ann Smith"),
        ("name", "Ann\n\nCall 555", "Ann  Call 555"),
        ("name", "Ann\r\nSmith\u2028Jr", "Ann  Smith Jr"),
        ("names[0].full | upper | trim", "Ann\nSmith\n", "ANN SMITH"),
        ("name | replace('\\n', ', ')", "Ann\nSmith", "Ann, Smith"),
        ("name.split('\\n')[1]", "Ann\nSmith", "Smith"),
    ],
)
def test_a_line_break_in_a_variable_stays_in_the_subject(custom, monkeypatch, expression, name, shown):
    variables = {"name": name, "names": [{"full": name}]}
    monkeypatch.setitem(CATALOG.samples, "order_confirmed", [variables])
    templates = custom({TEXT: "{% if name -%}\nHello {{ " + expression + " }}!\n{%- endif %}\n\n{{ name }}"})
    assert templates.render("order_confirmed", variables)[:2] == (f"Hello {shown}!", name)


def test_a_file_that_was_saved_on_windows_is_read(custom):
    assert sent(custom({TEXT: "Danke\r\n\r\nSchön\r\n".encode("utf-8-sig")})) == ["Danke", "Schön\n"]


def test_a_customers_text_is_escaped_in_the_html_part_only(custom):
    email = '"<b>&{{7*7}}"@b.example'
    templates = custom({TEXT: "To {{ email }}\n\n{{ email }}", HTML: "{{ subject }}, {{ email }}"})
    escaped = "&#34;&lt;b&gt;&amp;{{7*7}}&#34;@b.example"
    assert sent(templates, email) == [f"To {email}", email, f"To {escaped}, {escaped}"]


@pytest.mark.parametrize(
    ("name", "content", "message"),
    [
        (TEXT, "Hello\n\n{% if %}", "line 3, is wrong: Expected an expression"),
        (TEXT, "Hello\n\n\n{{ amuont }}", "line 4, is wrong: 'amuont' is undefined"),
        (TEXT, "Hello\n\n{{ money(amount_cents) }}", "line 3, is wrong: .* 'currency'"),
        (TEXT, "Hello\nText", "line 2, is wrong: the first line must be the subject"),
        (TEXT, "", "line 1, is wrong: the first line must be the subject"),
        (TEXT, "Hello\n\nSchön".encode("latin-1"), "line 3, is wrong: save the file as UTF-8"),
        (TEXT, "Hello\n\nText".encode("utf-16"), "line 1, is wrong: save the file as UTF-8"),
        (HTML, "\n{% extends 'frame.html' %}", "line 2, is wrong: there is no template frame.html"),
        (HTML, "{% extends 'layout.html' %}\n{% block message %}\n{{ x }}{% endblock %}", "line 3, is wrong: 'x'"),
        ("layout.html", "<p>\n{{ shop }}", "line 2, is wrong: 'shop' is undefined"),
        ("_unused.html", "\n{{ email | shout }}", "line 2, is wrong: No filter named 'shout'"),
        ("order_cancelled.html", "{% if reason == 'expired' %}\n{{ x }}{% endif %}", "line 2, is wrong: 'x'"),
        ("order_confirmd.txt", "Hello\n\nText", "would never be used: name it after one of"),
    ],
)
def test_template_error_names_its_file_and_line(custom, tmp_path, name, content, message):
    with pytest.raises(BrokenTemplateError, match=f"^the email template {tmp_path / name},? {message}"):
        custom({name: content})


def test_missing_template_directory_is_named_in_the_error(tmp_path):
    with pytest.raises(BrokenTemplateError, match=r"absent cannot be read .* correct QS_MAIL_TEMPLATES_DIR"):
        Templates(CATALOG, tmp_path / "absent")


async def test_email_is_retried_if_its_template_fails_after_startup(custom):
    templates = custom({HTML: "{% if amount_cents > 9000 %}{{ gift }}{% endif %}"})
    guard = effect_guard("smtp", EffectSettings())
    sender = MailSender(Mailer("127.0.0.1", 9, timeout_seconds=1), guard, templates)  # it fails before it connects
    effect = emails.effect(**FACTS | {"amount_cents": 9001, "email": "a@b.example"})
    with pytest.raises(RetryableError, match="line 1, is wrong: 'gift' is undefined") as raised:
        await sender.perform(effect, attempt_at(uuid4()))
    assert raised.value.alive


def test_a_broken_template_stops_the_start_with_one_sentence(tmp_path):
    (tmp_path / TEXT).write_text("Hello\n\n{{ amuont }}")
    variables = {
        **{f"QS_{name}_PORT": "1" for name in ("HTTP", "INTERNAL", "SMTP")},
        **{f"QS_{name}_HOST": "127.0.0.1" for name in ("BROKER", "REDIS", "SMTP")},
        **{f"QS_{name}_PASSWORD": "unused" for name in ("DATABASE", "BROKER", "REDIS")},
        "QS_DATABASE_HOSTS": "127.0.0.1:1",
        "QS_MAIL_TEMPLATES_DIR": str(tmp_path),
    }
    environment = {name: value for name, value in os.environ.items() if not name.startswith("QS_")} | variables
    command = [sys.executable, "-m", "notification"]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stderr == f"the email template {tmp_path / TEXT}, line 3, is wrong: 'amuont' is undefined\n"


@pytest.mark.parametrize("piece", ["_to.txt", "_to.html"])
def test_a_value_in_a_shared_piece_is_escaped_in_the_html_part_and_only_there(custom, piece):
    include = f"{{% include '{piece}' %}}"
    templates = custom({TEXT: f"Hello\n\n{include}", HTML: include, piece: "{{ email }}"})
    _, text, html = sent(templates, "a&b@c.example")
    assert (text.strip(), html.strip()) == ("a&b@c.example", "a&amp;b@c.example")
