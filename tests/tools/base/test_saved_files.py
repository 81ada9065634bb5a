"""A file is read as the clean one after an editor on Windows has saved it, or is rejected for its encoding."""

import json

import pytest

from quicksand.base import text
from quicksand.base.errors import StackError
from quicksand.clients import addresses
from quicksand.load import record, results
from quicksand.verify import __main__ as verify
from shop.history import client_record

ID = "01a1fce4-d4af-74a6-8b82-5b43771941ae"
FAULT = json.dumps({"kind": "fault", "at": 1.0, "name": "für"}, ensure_ascii=False)


@pytest.fixture(params=["utf-8", "utf-8-sig"])
def saved(request, tmp_path):
    def save(name, content):
        (tmp_path / name).write_text(f"{content}\n\n", encoding=request.param, newline="\r\n")
        return tmp_path / name

    return save


def test_explained_ids(saved):
    assert verify._ids(saved("ids", f"{ID}: für")) == [ID]


@pytest.mark.parametrize("encoding", ["utf-16", "cp1252"])
@pytest.mark.parametrize("read", [verify._ids, client_record.read, text.read])
def test_another_encoding_is_named_as_the_cause(tmp_path, read, encoding):
    (tmp_path / "file").write_text(FAULT, encoding=encoding)
    with pytest.raises(StackError, match=r"file.* is not UTF-8: save the file as UTF-8"):
        read(tmp_path / "file")


def test_explained_ids_in_upper_case(saved):
    assert verify._ids(saved("ids", ID.upper())) == [ID]
    assert verify._parser().parse_args(["--explained", ID.upper()]).explained == [ID]


def test_a_client_history(saved):
    assert [fault.name for fault in client_record.read(saved("told", f"{FAULT}\n\n{FAULT}")).faults] == ["für"] * 2
    with pytest.raises(StackError, match="told, line 3: "):
        client_record.read(saved("told", f"{FAULT}\n\nwrong"))


def test_the_observers_password_while_it_is_rotated(saved):
    directory = saved("verifier_password", "new\nold").parent
    assert addresses._read_passwords({"QS_SECRETS_DIR": str(directory)}) == {"verifier_password": "new"}


def test_the_files_of_a_run(saved):
    directory = saved(record.SAGAS, "placed,seconds,status,reason\n1.5,,pending,").parent
    assert list(record.sagas(directory)) == [(1.5, None, "pending", "")]
    assert results.read(saved(results.FILE, '{"a": 1}').parent) == {"a": 1}
