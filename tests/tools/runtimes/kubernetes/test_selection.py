"""A cluster is used only if both its context and its namespace were named."""

import pytest

from quicksand.base.errors import StackError
from quicksand.ops import starting
from quicksand.runtimes import select
from quicksand.runtimes.kubernetes import install, target
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.stack import remembered

NAME = "selection"


@pytest.fixture(autouse=True)
def _new_clone(tmp_path, monkeypatch):
    monkeypatch.setattr(remembered, "FILE", tmp_path / "stacks.json")
    monkeypatch.setattr(target, "STATE", tmp_path / "kubernetes")
    for variable in ("RUNTIME", target.CONTEXT, target.NAMESPACE, target.REGISTRY, target.VALUES):
        monkeypatch.delenv(variable, raising=False)


@pytest.mark.parametrize("variable", [target.CONTEXT, target.NAMESPACE])
def test_a_context_or_a_namespace_alone_selects_no_cluster(monkeypatch, variable):
    monkeypatch.setenv(variable, "mine")
    assert "kubernetes" not in select._allowed(NAME)
    with pytest.raises(StackError, match="name the cluster"):
        target.find(NAME)


def test_both_select_the_cluster_unless_another_runtime_is_named(monkeypatch):
    monkeypatch.setenv(target.CONTEXT, "mine")
    monkeypatch.setenv(target.NAMESPACE, "ours")
    assert select.for_up(NAME) == ("kubernetes", "its cluster is named")
    monkeypatch.setenv("RUNTIME", "compose")
    assert select.for_up(NAME) == ("compose", "RUNTIME says so")


def test_the_demo_deploys_nothing_to_a_cluster_that_does_not_respond(monkeypatch):
    def fail(_):
        raise StackError("the cluster 'mine' does not respond")

    remembered.started(NAME, "kubernetes", None)
    monkeypatch.setattr(KubernetesStack, "release", fail)
    monkeypatch.setattr(starting, "_start", lambda *_, **__: pytest.fail("it deploys"))
    with pytest.raises(StackError, match="does not respond; to run on this host instead, set RUNTIME=compose"):
        starting.unless_running(NAME)


def test_the_advice_after_ctrl_c_names_the_cluster_and_the_stack(monkeypatch):
    monkeypatch.setenv(target.CONTEXT, "mine")
    monkeypatch.setenv(target.NAMESPACE, "ours")
    command = starting.interrupted(NAME).partition("end it with: ")[2]
    assert command == f"QUICKSAND_CONTEXT=mine QUICKSAND_NAMESPACE=ours quicksand down --stack {NAME}"


def test_the_options_of_one_cluster_are_not_used_for_another(monkeypatch):
    known = target.Target("mine", "ours", registry="registry.example/ours", values=["/production.yaml"])
    target.remember(NAME, known)
    assert target.find(NAME) == known
    monkeypatch.setenv(target.CONTEXT, "other")
    monkeypatch.setenv(target.NAMESPACE, "ours")
    assert target.find(NAME) == target.Target("other", "ours")


def test_a_release_leaves_production_only_if_the_shell_or_the_values_say_so(monkeypatch):
    monkeypatch.delenv("ENVIRONMENT", raising=False)
    monkeypatch.setattr(install, "_deployed_values", lambda *_: {"environment": "production", "existingSecret": "x"})
    values = {"environment": "development", "existingSecret": "x"}
    with pytest.raises(StackError, match="is in production, and this shell is not"):
        install._check_shell_matches_release(None, NAME, values, {})
    install._check_shell_matches_release(None, NAME, values | {"environment": "production"}, {})
    install._check_shell_matches_release(None, NAME, values, {"environment": "development"})
    monkeypatch.setenv("ENVIRONMENT", "development")
    install._check_shell_matches_release(None, NAME, values, {})
