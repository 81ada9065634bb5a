"""A program's failure is told from its answer, in one sentence."""

import pytest

from quicksand.base import programs
from quicksand.base.errors import StackError


def test_input_and_output_are_utf_8_and_another_byte_is_no_error():
    assert programs.run(["sh", "-c", r"cat; printf '\344'"], stdin="für").stdout == "für\ufffd"


@pytest.mark.parametrize(
    ("command", "options", "sentence"),
    [
        (["sh", "-c", "echo answer; echo why >&2; exit 3"], {}, "sh failed: why"),
        (["sh", "-c", "exit 3"], {"name": "the job"}, "the job failed: exit status 3"),
        (["sleep", "60"], {"timeout": 1, "advice": "see its log"}, "sleep did not end within 1 s: see its log"),
        (["/absent/tool"], {"advice": "install it"}, "tool cannot be started (No such file or directory): install it"),
    ],
)
def test_a_failure_names_the_program_and_the_cause(command, options, sentence):
    with pytest.raises(StackError) as raised:
        programs.run(command, **options)
    assert str(raised.value) == sentence
