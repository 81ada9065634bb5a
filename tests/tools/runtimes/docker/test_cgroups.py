"""A container's CPU time is read on the host, but only from that container's own group."""

import pytest

from quicksand.runtimes.docker import cgroups


@pytest.mark.parametrize(
    ("groups", "file", "text"),
    [
        ("0::/system.slice/docker-abc.scope\n", "system.slice/docker-abc.scope/cpu.stat", "usage_usec 2500000\n"),
        ("2:cpu,cpuacct:/docker/abc\n0::/docker/abc\n", "cpuacct/docker/abc/cpuacct.usage", "2500000000\n"),
    ],
    ids=["version 2", "version 1"],
)
def test_the_host_reads_the_group_of_a_local_container(tmp_path, groups, file, text):
    for path, content in {tmp_path / "proc/7/cgroup": groups, tmp_path / "sys/fs/cgroup" / file: text}.items():
        path.parent.mkdir(parents=True)
        path.write_text(content)

    assert cgroups.cpu_seconds(cgroups.read_on_host("abc", 7, tmp_path)) == 2.5
    assert cgroups.read_on_host("def", 7, tmp_path) is None
    assert cgroups.read_on_host("abc", 8, tmp_path) is None
