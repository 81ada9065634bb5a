"""`generate` prints a warning when it appears, and not at every run."""

from quicksand.dev.generate import __main__ as generate


def test_a_warning_is_printed_once_and_again_when_it_returns(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(generate, "VENV", tmp_path)
    monkeypatch.setattr(generate, "WARNINGS", tmp_path / "warnings.txt")
    printed = []
    for warnings in (["a"], ["a"], ["a", "b"], ["b"], ["a", "b"]):
        generate._print_new(warnings)
        printed.append(capsys.readouterr().out.split())
    assert printed == [["a"], [], ["b"], [], ["a"]]
