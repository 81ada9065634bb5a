"""The CronJob that runs `verify --live`."""

from outside.chart import render


def test_a_schedule_runs_the_live_mode_in_the_tools_pod() -> None:
    assert ("CronJob", "verify") not in render()
    objects = render("tools.verify.schedule=*/5 * * * *", "tools.verify.since=20m")
    job, tools = objects["CronJob", "verify"]["spec"], objects["PodTemplate", "tools"]["template"]
    pod = job["jobTemplate"]["spec"]["template"]
    assert (job["schedule"], job["concurrencyPolicy"]) == ("*/5 * * * *", "Forbid")
    assert pod["spec"]["containers"][0].pop("command")[-1].endswith("verify --live --since 20m")
    del tools["spec"]["containers"][0]["command"]
    assert pod == tools  # its addresses, secrets and networks
