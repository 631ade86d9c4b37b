"""Times the low-level tools of Rulemaker and Pacemaker alternately, on a host that runs both.

Usage: time-tools.py RUNS. Prints medians in milliseconds. The CPU time includes that of the daemons.
"""
import os
import statistics
import subprocess
import sys
import time

WARM_UP_RUNS = 10
COMMANDS = ["crm_mon -1", "cibadmin -Q", "crm_attribute -n stonith-enabled -G"]


def pids(*command):
    return [int(pid) for pid in subprocess.check_output(command).split()]


STACKS = {
    "Rulemaker": ("/var/lib/rulemaker/tools/", pids("lab-service", "pid")),
    "Pacemaker": ("/usr/sbin/", pids("pgrep", "^(pacemaker|corosync)")),
}


def cpu_seconds(daemons):
    # Linux derives the id of a process's CPU clock from its PID, as in clock_getcpuclockid(3).
    return sum(time.clock_gettime(~pid << 3 | 2) for pid in daemons)


def measure(command, directory, daemons):
    words = (directory + command).split()
    discard = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    cpu, start = cpu_seconds(daemons), time.monotonic()
    _, status, usage = os.wait4(os.posix_spawn(words[0], words, os.environ, file_actions=discard), 0)
    wall = time.monotonic() - start
    if status != 0:
        sys.exit(f"'{directory}{command}' failed")
    return wall, usage.ru_utime + usage.ru_stime + cpu_seconds(daemons) - cpu


for command in COMMANDS:
    samples = {name: [] for name in STACKS}
    for _ in range(WARM_UP_RUNS + int(sys.argv[1])):
        for name, stack in STACKS.items():
            samples[name].append(measure(command, *stack))
    for name, runs in samples.items():
        wall, cpu = (1000 * statistics.median(column) for column in zip(*runs[WARM_UP_RUNS:]))
        print(f"{command:36} {name}  wall {wall:5.1f} ms  CPU {cpu:5.1f} ms")
