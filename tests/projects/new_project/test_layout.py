"""What a project commits, and what its reviewers see."""

import re
import shutil
import sys
import sysconfig
import tomllib
import zipfile

import pytest
import yaml

from outside.checkout import python, run
from outside.project import made, quicksand
from quicksand.base import extras
from quicksand.base.checkout import located
from quicksand.base.errors import DeclarationError

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")
RENDER = "from quicksand.base import extras; extras.render_monitoring()"
FIRST_DEPLOYMENT = "from quicksand.runtimes.kubernetes import install; install.provide_chart(print)"


@pytest.fixture(scope="module")
def starter(tmp_path_factory):
    return made(tmp_path_factory.mktemp("layout") / "hotel")


@pytest.fixture
def project(starter, tmp_path):
    return shutil.copytree(starter, tmp_path / "hotel", symlinks=True)


def git(project, *words, status=0):
    return run(project, *GIT, *words, status=status).splitlines()


def unmarked(project):
    generated = (project / "infra/generated.txt").read_text().splitlines()[2:]
    return [line for line in git(project, "check-attr", "linguist-generated", *generated) if not line.endswith(": set")]


def monitoring(root):
    files = (file for folder in extras.PATHS["monitoring"] for file in (root / folder).rglob("*.*"))
    return {
        file.relative_to(root): yaml.safe_load(file.read_text()) if file.suffix == ".yml" else file.read_text()
        for file in files
        if file.suffix != ".html"  # a committed one has a notice
    }


def test_the_first_commit_is_small_and_marks_what_is_generated(starter):
    added = [line.split()[0] for line in git(starter, "show", "--numstat", "--format=")]
    assert len(added) <= 128
    assert sum(int(lines) for lines in added if lines != "-") <= 20_000
    assert unmarked(starter) == []


def test_a_clone_has_all_that_the_containers_mount(starter):
    files = [starter / name for name in git(starter, "ls-files")]
    mounted = {
        (file.parent / volume.partition(":")[0]).resolve()
        for file in starter.glob("infra/compose/*.yml")
        for container in yaml.safe_load(file.read_text())["services"].values()
        for volume in container.get("volumes", ())
        if str(volume).startswith(".")
    }
    assert starter / "infra/edge" in mounted
    assert mounted <= {*files, *(file.parent for file in files)}


def test_a_clone_has_all_that_its_images_copy_or_mount(starter):
    for name in (name for name in git(starter, "ls-files") if name.endswith("/Dockerfile")):
        text = (starter / name).read_text().replace("\\\n", " ")
        copies = re.findall(r"^COPY (?:--chmod=\d+ )?(?!--)(.*) \S+$", text, re.MULTILINE)
        sources = [*" ".join(copies).split(), *re.findall(r"--mount=source=([^,]+)", text)]
        assert [each for each in sources if not {*each} & {*"$*["} and not (starter / each).exists()] == [], name


def test_postgres_image_unpacks_the_wheel_in_a_stage_that_has_python(starter):
    text = (starter / "infra/postgres/Dockerfile").read_text()
    assert re.findall(r"^FROM (\S+) AS quicksand$", text, re.MULTILINE) == ["python"]


def test_an_image_build_renders_the_dashboards_from_the_bare_wheel(starter, tmp_path):
    git(tmp_path, "clone", str(starter), ".")
    with zipfile.ZipFile(next(tmp_path.glob("wheels/*"))) as wheel:
        wheel.extractall(tmp_path)
    (tmp_path / "quicksand").rename(tmp_path / ".quicksand")
    path = f".quicksand/infra:.quicksand/services/chassis:{sysconfig.get_path('purelib')}"
    command = (sys.executable, "-S", "-m", "quicksand.dev.generate.monitoring", "out")
    run(tmp_path, *command, variables={"PYTHONPATH": path})
    assert "booking|slot" in (tmp_path / "out/grafana/dashboards/overview.json").read_text()


def test_one_generate_resolves_the_merge_of_two_new_services(project):
    git(project, "branch", "feature")
    for branch, name in (("main", "spa"), ("feature", "gym")):
        git(project, "checkout", branch)
        quicksand(project, "new-service", name, "--listens-to", "booking.requested", "--emits", f"{name}.held")
        git(project, "add", "--all")
        git(project, "commit", "--message", name)
        assert len(git(project, "show", "--name-only", "--format=")) <= 37
    git(project, "merge", "main", status=1)
    assert len(git(project, "diff", "--name-only", "--diff-filter=U")) <= 16

    assert "services/gym/service.toml now has port_offset = 60" in quicksand(project, "generate")

    git(project, "add", "--all")
    git(project, "commit", "--no-edit")
    git(project, "grep", "^<<<<<<< ", status=1)
    quicksand(project, "generate", "--check")
    assert tomllib.loads((project / "services/spa/service.toml").read_text())["port_offset"] == 40
    assert {"spa", "gym"} <= yaml.safe_load((project / "docker-compose.yml").read_text())["services"].keys()


@pytest.mark.long
def test_a_project_without_the_key_commits_every_extra_with_the_same_monitoring(project):
    (own := project / "grafana/dashboards/mine.json").parent.mkdir(parents=True)
    own.write_text("{}")
    python(project, "-c", RENDER)
    file = project / "quicksand.toml"
    file.write_text(file.read_text().replace("extras =", "# extras ="))
    quicksand(project, "generate")
    assert all((project / path).exists() for paths in extras.PATHS.values() for path in paths)
    assert (project / "infra/postgres/service.sql").exists()
    assert monitoring(project) == monitoring(project / ".monitoring_cache")
    assert unmarked(project) == []

    git(project, "checkout", "quicksand.toml")
    quicksand(project, "generate")
    assert git(project, "status", "--porcelain", "-uall") == ["?? grafana/dashboards/mine.json"]


@pytest.mark.long
def test_the_first_deployment_to_kubernetes_writes_the_chart(project):
    assert "writing infra/kubernetes/chart" in python(project, "-c", FIRST_DEPLOYMENT)
    assert (project / "infra/kubernetes/chart/files/grafana/dashboards/overview.json").exists()
    assert python(project, "-c", FIRST_DEPLOYMENT) == ""
    quicksand(project, "generate", "--check")


@pytest.mark.parametrize("written", ["[]", '["watch"]', '["openapi"]', '[\n  "openapi",  # for [clients]\n]'])
def test_an_extra_is_added_once_and_comments_stay(tmp_path, written):
    (file := tmp_path / "quicksand.toml").write_text(f"# extras = []\nextras = {written}  # mine\n")
    before = extras.chosen(file)
    extras.add("watch", file)
    assert sorted(extras.chosen(file)) == sorted({*before, "watch"})
    assert file.read_text().endswith("  # mine\n")


@pytest.mark.parametrize("written", ['["helm"]', '"kubernetes"', "[1]"])
def test_an_unknown_extra_is_rejected(tmp_path, written):
    (file := tmp_path / "quicksand.toml").write_text(f"extras = {written}\n")
    with pytest.raises(DeclarationError, match=r'extras must be a list with any of \["kubernetes"'):
        extras.chosen(file)


def test_help_errors_and_helms_messages_name_pages_that_the_project_has(project):
    quicksand(project, "generate", "--with", "kubernetes")
    error = "from quicksand.ops.upgrade import MANUAL, StackError as E; print(E(f'docs/how-to/backups.md, {MANUAL}'))"
    chart = (project / "infra/kubernetes/chart/templates/_pods.tpl").read_text()
    for text in (quicksand(project, "verify", "--help"), python(project, "-c", error), chart):
        pages = re.findall(r"[\w./]*docs/[\w/-]+\.md", text)
        assert pages
        assert [page for page in pages if not (project / page).is_file()] == []


def test_the_tools_image_names_the_manual_as_the_project_has_it(starter, monkeypatch):
    name, value = re.search(r"docs\nENV (\w+)=(.*)", (starter / "loadtest/Dockerfile").read_text()).groups()
    monkeypatch.setenv(name, value)
    assert (
        located("docs/how-to/backups.md docs/how-to/mine.md") == ".quicksand/docs/how-to/backups.md docs/how-to/mine.md"
    )
