"""Facts that stand in two files, because one of them cannot compute: they agree."""

import re
import subprocess
from pathlib import Path

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.base.ports import DEFAULT_BASE, Ports
from quicksand.runtimes.docker import images, ports
from quicksand.runtimes.docker.preflight import ETCD, SECRETS, SIGNING_KEY
from quicksand.runtimes.docker.production import COMMITTED


def test_no_dockerfile_names_a_registry_or_an_image() -> None:
    for file in CHECKOUT.glob("*/Dockerfile"):
        sources = [line.split()[1] for line in file.read_text().splitlines() if line.startswith("FROM")]
        stages = re.findall(r"^FROM .* AS (.+)$", file.read_text(), re.MULTILINE)
        assert set(sources) - set(stages) == {"${IMAGE_PYTHON}"}, file


def test_every_committed_secret_is_marked_and_none_is_used_twice() -> None:
    tracked = subprocess.run(
        ["git", "ls-files", "infra/compose/secrets"], cwd=CHECKOUT, capture_output=True, text=True, check=True
    ).stdout.split()
    files = [CHECKOUT / name for name in tracked] or [file for file in COMMITTED.rglob("*") if file.is_file()]
    values = [file.read_text().strip() for file in files]
    assert {str(file.relative_to(COMMITTED)) for file in files} == {*SECRETS, *ETCD, SIGNING_KEY}
    marks = ("dev-only-", '"kid": "dev-only-')  # of a password, of a key
    assert [value for value in values if not (value.startswith(marks[0]) or marks[1] in value)] == []
    assert len(set(values)) == len(values)


def test_the_default_ports_are_the_native_block() -> None:
    values = env_file.read(images.OFFICIAL)
    assert {name: value for name, value in values.items() if name.endswith("_PORT")} == ports.block(DEFAULT_BASE)


def test_a_first_up_takes_the_ports_of_the_environment_file_and_a_second_one_keeps_all() -> None:
    assert ports.kept({}) == {}
    block = Ports(12_000)
    published = {name: block[name] for name in ports.PUBLISHED if name not in ports.OPTIONAL}
    assert ports.kept(published) == ports.block(12_000)  # those of what does not run, too: the front page links to them
    by_hand = ports.kept({**published, "redis": 6379})
    assert by_hand["REDIS_PORT"] == "6379"
    assert "GRAFANA_PORT" not in by_hand


def test_each_image_has_one_official_and_one_offline_name_unless_debian_has_none() -> None:
    official, offline = env_file.read(images.OFFICIAL), env_file.read(images.OFFLINE)
    names = {name for name in official if name.startswith("IMAGE_")}
    assert names - set(offline) == set(images.OPTIONAL)
    assert (
        env_file.read(images.OFFICIAL, images.OFFLINE, shell={})["COMPOSE_PROFILES"] == "development"
    )  # the control room


def test_prometheus_asks_the_same_jobs_as_often_and_at_the_same_paths_as_natively() -> None:
    def text(name: str) -> str:
        lines = (INFRA / "prometheus" / name).read_text().splitlines()
        return "\n".join(line.partition("#")[0].rstrip() for line in lines)

    def intervals(text: str) -> list[str]:
        return re.findall(r"^  (\w+_(?:interval|timeout): \S+)", text, re.MULTILINE)

    def paths(text: str) -> dict[str, list[str]]:
        jobs = (job.split("\n", 1) for job in text.split("- job_name: ")[1:])
        return {name: re.findall(r"metrics_path: (\S+)", rest) for name, rest in jobs}

    native, containers = text("prometheus.yml"), text("compose.yml")
    assert intervals(containers) == intervals(native)
    assert len(intervals(native)) == 3
    assert paths(native).items() <= paths(containers).items()


def test_buckets_are_named_as_prometheus_3_names_them() -> None:
    """It writes `le="10"` as `le="10.0"`, so a rule or a panel with the former finds nothing."""
    files = [*(INFRA / "prometheus" / "rules").glob("*.yml"), *(CHECKOUT / "grafana" / "dashboards").glob("*.json")]
    found = {bound for file in files for bound in re.findall(r'\ble=\\?"([^"\\]+)', file.read_text())}
    assert found
    assert {bound for bound in found if bound not in ("+Inf", f"{float(bound)}")} == set()


def test_only_what_an_image_needs_can_get_into_one() -> None:
    lines = Path(CHECKOUT / ".dockerignore").read_text().splitlines()
    rules = [line for line in lines if line and not line.startswith("#")]
    assert rules[0] == "*"


def test_what_an_image_is_made_of_is_there_and_may_get_into_it() -> None:
    rules = (CHECKOUT / ".dockerignore").read_text().splitlines()
    let_in = {path for rule in rules if rule.startswith("!") for path in CHECKOUT.glob(rule[1:].removesuffix("/**"))}
    for file in [*CHECKOUT.glob("*/Dockerfile"), INFRA / "postgres" / "Dockerfile"]:
        copied = re.findall(r"^COPY (?!--)(.+) \S+$", file.read_text().replace("\\\n", ""), re.MULTILINE)
        # Only one service's folder has each engine.
        for pattern in (
            " ".join(copied).replace("${SERVICE}/quicksand_", "*/quicksand_").replace("${SERVICE}", "order").split()
        ):
            sources = list(CHECKOUT.glob(pattern))
            assert sources, (file, pattern)
            for source in sources:  # a directory may get in as a whole, or in parts
                among = (path.is_relative_to(source) or source.is_relative_to(path) for path in let_in)
                assert any(among), (file, pattern)


def test_code_in_an_image_is_readable_whatever_umask_the_checkout_was_made_under() -> None:
    files = [*CHECKOUT.glob("*/Dockerfile"), *INFRA.glob("*/Dockerfile")]
    for file in files:
        kept = file.read_text().rpartition("\nFROM ")[2].replace("\\\n", "")  # the last stage
        opened = re.findall(r"chmod -R go\+rX ((?:/\S+ )+)", kept)
        places = [place for line in opened for place in line.split()]
        for copied in re.findall(r"^COPY (?!--)(?:\S+ +)+(/\S+)$", kept, re.MULTILINE):
            assert any(Path(copied).is_relative_to(place) for place in places), (file, copied)
