"""Times the commands of Rulemaker and Pacemaker alternately, on a host that runs both.

Usage: time-tools.py RUNS. Prints medians in milliseconds. The CPU time includes that of the daemons.
"""
import os
import statistics
import subprocess
import sys
import time

WARM_UP_RUNS = 10
TOOLS = ["crm_mon -1", "cibadmin -Q", "crm_attribute -n stonith-enabled -G"]
# Each pair is a command of Rulemaker and its counterpart.
COMMANDS = [("/var/lib/rulemaker/tools/" + tool, "/usr/sbin/" + tool) for tool in TOOLS]
COMMANDS.append(("rulemaker status", "/usr/sbin/crm status"))


def pids(*command):
    return [int(pid) for pid in subprocess.check_output(command).split()]


DAEMONS = {
    "Rulemaker": pids("lab-service", "pid"),
    "Pacemaker": pids("pgrep", "^(pacemaker|corosync)"),
}


def cpu_seconds(daemons):
    # Linux derives the id of a process's CPU clock from its PID, as in clock_getcpuclockid(3).
    return sum(time.clock_gettime(~pid << 3 | 2) for pid in daemons)


def measure(command, daemons):
    words = command.split()
    discard = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    cpu, start = cpu_seconds(daemons), time.monotonic()
    _, status, usage = os.wait4(os.posix_spawnp(words[0], words, os.environ, file_actions=discard), 0)
    wall = time.monotonic() - start
    if status != 0:
        sys.exit(f"'{command}' failed")
    return wall, usage.ru_utime + usage.ru_stime + cpu_seconds(daemons) - cpu


for pair in COMMANDS:
    samples = {name: [] for name in DAEMONS}
    for _ in range(WARM_UP_RUNS + int(sys.argv[1])):
        for name, command in zip(DAEMONS, pair):
            samples[name].append(measure(command, DAEMONS[name]))
    for (name, runs), command in zip(samples.items(), pair):
        wall, cpu = (1000 * statistics.median(column) for column in zip(*runs[WARM_UP_RUNS:]))
        print(f"{os.path.basename(command):36} {name}  wall {wall:5.1f} ms  CPU {cpu:5.1f} ms")
