"""The offline sets are complete: what docker-compose.yml can ask for, they have."""

import re
from pathlib import Path

from quicksand.base.compose_files import texts

ROOT = Path(__file__).parents[3]
OFFLINE = ROOT / "infra" / "offline"
LEFT_OUT = {"IMAGE_GRAFANA": "grafana", "IMAGE_TEMPO": "tracing"}  # no Debian package: the profiles that stay off


def variables(file: Path) -> dict[str, str]:
    return dict(re.findall(r"^([A-Z_0-9]+)=(.*)$", file.read_text(), re.MULTILINE))


IMAGES = {name: value for name, value in variables(OFFLINE / "images.env").items() if name.startswith("IMAGE_")}


def test_every_official_image_has_one_in_its_place_or_is_left_out_with_its_profile() -> None:
    official = {name for name in variables(ROOT / ".env") if name.startswith("IMAGE_")}
    assert official - LEFT_OUT.keys() == IMAGES.keys()
    profiles = variables(OFFLINE / "images.env")["COMPOSE_PROFILES"].split(",")
    assert not set(LEFT_OUT.values()) & set(profiles)


def test_compose_takes_images_from_variables_only() -> None:
    compose = "".join(texts().values())
    used = set(re.findall(r"\$\{(IMAGE_[A-Z_]+)\}", compose))
    assert used == IMAGES.keys() | LEFT_OUT.keys()
    named = re.findall(r"^\s+image: (.+)$", compose, re.MULTILINE)
    assert named
    assert all(image.startswith(("${IMAGE_", "${COMPOSE_PROJECT_NAME}-")) for image in named)


def test_no_image_carries_the_name_of_somebody_elses() -> None:
    assert all(image.startswith(("quicksand-offline/", "quicksand-today/")) for image in IMAGES.values())


def test_every_image_has_something_it_is_built_from() -> None:
    targets = set(re.findall(r"^FROM .* AS (.+)$", (OFFLINE / "Dockerfile").read_text(), re.MULTILINE))
    names = {image.split("/")[1].split(":")[0] for image in IMAGES.values()}
    elsewhere = {"debian": OFFLINE / "rootfs", "mailsink": ROOT / "services" / "Dockerfile"}
    assert names - targets == elsewhere.keys()
    assert all(file.exists() for file in elsewhere.values())
    assert targets - names == {"packages", "monitoring"}  # what the others are made with


def test_todays_set_replaces_images_of_the_other_by_those_of_one_release() -> None:
    today = variables(OFFLINE / "today.env")
    assert today.keys() < IMAGES.keys()
    assert len({image.split(":")[1] for image in today.values()}) == 1
    for name, image in today.items():
        repository = image.split(":")[0]
        assert repository == IMAGES[name].split(":")[0].replace("quicksand-offline/", "quicksand-today/")


def test_no_recipe_waits_for_a_version_that_a_moving_release_has_left_behind() -> None:
    installed = re.findall(r"/packages/install ([^&]+)", (OFFLINE / "Dockerfile").read_text())
    assert len(installed) > len(variables(OFFLINE / "today.env")) - 1
    assert [words for words in installed if "=" in words] == []
