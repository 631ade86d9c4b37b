"""Times each task on Rulemaker and on Pacemaker alternately, on a host that runs both.

Usage: time-commands.py TASKS RUNS LOCAL_NODE OTHER_NODE PRODUCT...

Prints a line for each task: its name and the median of each product in ms, separated by tabs.
Both clusters are idle before each run, and no run is discarded as a warm-up.
"""
import itertools
import os
import statistics
import subprocess
import sys
import tempfile
import time

TASKS, RUNS, LOCAL, OTHER, *PRODUCTS = sys.argv[1:]
TOOLS = {"rulemaker": "/var/lib/rulemaker/tools", "pacemaker": "/usr/sbin"}
READ_ONLY_SECTIONS = ("[queries]", "[files]")
# An event also causes background work, such as the failure analysis and the timeline's checkpoint.
AFTERMATH_SECONDS = 6
# Slightly longer than the lifetime of an idle worker process.
IDLE_SECONDS = 620
FUNCTIONS = """
forget() { : > /shared/timed/$PRODUCT-$1; }
started() { until read -r value < /shared/timed/$PRODUCT-$1 && [ "$value" = "$2" ]; do sleep 0.005; done; }
api() {
  curl -sSfk -u "bench:$(< /tmp/token)" -H 'Content-Type: application/json' ${2:+-d "$2"} \
    "https://127.0.0.1:7801/api/v1/$1"
}
"""
failures = []
directory = tempfile.mkdtemp()
numbers = itertools.count(int(time.time()) % 10_000)


def run(product, command):
    """Returns the duration of a command in ms."""
    variables = dict(
        T=TOOLS[product], PRODUCT=product, AGENT=f"ocf:{product}:Timed", N=str(next(numbers)),
        CIB=f"{directory}/{product}.xml", TMP=directory, LOCAL=LOCAL, OTHER=OTHER,
    )
    start = time.monotonic()
    result = subprocess.run(
        ["bash", "-c", FUNCTIONS + command], env=os.environ | variables, capture_output=True, timeout=600
    )
    if result.returncode != 0:
        output = (result.stderr or result.stdout).decode()[-300:]
        failures.append(f"'{command}' failed on {product}: {output}")
    return 1000 * (time.monotonic() - start)


def await_idle(product):
    time.sleep(0.2)  # A cluster looks idle until it reacts to a change.
    run(product, "$T/crm_resource --wait")


def leader_cpu_ms():
    """Returns the CPU time of Rulemaker's service, its workers and its agents."""
    service = subprocess.check_output(["lab-service", "pid"], text=True).split()[0]
    children = subprocess.run(["pgrep", "-P", service, "java"], capture_output=True, text=True)
    ticks = 0
    for pid in [service, *children.stdout.split()]:
        with open(f"/proc/{pid}/stat") as stat:
            ticks += sum(map(int, stat.read().rpartition(") ")[2].split()[11:15]))
    return 1000 * ticks / os.sysconf("SC_CLK_TCK")


def idle_cpu_share():
    """Waits until no analysis is running, and returns the CPU time per ms that remains."""
    while True:
        before = leader_cpu_ms()
        time.sleep(4)
        share = (leader_cpu_ms() - before) / 4000
        if share < 0.08:
            return share


def report(name, samples):
    medians = (f"{statistics.median(runs):.0f}" if runs else "" for runs in samples)
    print(name, *medians, sep="\t", flush=True)


def measure(section, name, commands):
    samples, cpu = [[], []], []
    if section == "[idle]":
        time.sleep(IDLE_SECONDS)
    for _ in range(1 if section == "[idle]" else int(RUNS)):
        for product, command, runs in zip(PRODUCTS, commands, samples):
            if not command:
                continue
            before, start = leader_cpu_ms(), time.monotonic()
            runs.append(run(product, command))
            if section == "[events]" and product == "rulemaker":
                time.sleep(AFTERMATH_SECONDS)
                cpu.append(leader_cpu_ms() - before - idle * 1000 * (time.monotonic() - start))
            if section not in READ_ONLY_SECTIONS:
                await_idle(product)
    report(name, samples)
    if cpu:
        report(name.partition(",")[0] + ": CPU time of the leader", [cpu, []])


for each in PRODUCTS:
    run(each, "$T/cibadmin -Q > $CIB")
idle = idle_cpu_share()
for line in TASKS.splitlines():
    if line.startswith("["):
        heading = line
    elif line and not line.startswith("#"):
        task, ours, theirs = (field.strip() for field in line.split("|"))
        measure(heading, task, [ours, ours if theirs == "=" else theirs])
if failures:
    sys.exit(" ".join("; ".join(failures).split()))
