"""Times the daily commands of Rulemaker and pcs alternately, on a cluster that runs both.

Usage: time-commands.py RUNS LOCAL_NODE OTHER_NODE. Prints the median and the slowest run in
milliseconds. Both clusters are idle before each command, and no run is discarded as a warm-up.
"""
import os
import statistics
import subprocess
import sys
import time

RUNS, LOCAL, OTHER = int(sys.argv[1]), sys.argv[2], sys.argv[3]
TOOLS = {"rulemaker": "/var/lib/rulemaker/tools", "pacemaker": "/usr/sbin"}
EFFECT_TIMEOUT_SECONDS = 60
ALREADY_ON_NODE = 108  # an exit code of crm_resource --move
TAKES_EFFECT = "crm_resource --move, until started"

# For each task: Rulemaker's command, its counterpart, and the tool call that reverts either.
TASKS = {
    "show the configuration": ("rulemaker configure show", "pcs config", None),
    "change a parameter": (
        "rulemaker resource param {product}2 fake={run}",
        "pcs resource update {product}2 fake={run}",
        None,
    ),
    "standby": (
        "rulemaker node standby {other}",
        "pcs node standby {other}",
        "{tools}/crm_attribute -N {other} -n standby -l forever -D",
    ),
    "move with --wait": (
        "rulemaker resource move {product}1 {local} --wait",
        "pcs resource move-with-constraint {product}1 {local} --wait",
        "{tools}/crm_resource --move -r {product}1 -N {other}",
    ),
    TAKES_EFFECT: (
        "{tools}/crm_resource --move -r {product}1 -N {local}",
        "{tools}/crm_resource --move -r {product}1 -N {local}",
        "{tools}/crm_resource --move -r {product}1 -N {other}",
    ),
}


def words(template, product, run=0):
    values = dict(product=product, tools=TOOLS[product], local=LOCAL, other=OTHER, run=run)
    return template.format(**values).split()


def prepare(template, product):
    if template:
        result = subprocess.run(words(template, product), capture_output=True)
        if result.returncode != ALREADY_ON_NODE:
            result.check_returncode()
    time.sleep(0.5)  # A cluster looks idle until it reacts to the change.
    subprocess.run(words("{tools}/crm_resource --wait", product), check=True)


def runs_here(product):
    paths = (f"{directory}/Dummy-{product}1.state" for directory in ("/run", "/run/resource-agents"))
    return any(map(os.path.exists, paths))


def measure(task, command, product):
    moves = "move" in task
    if moves and runs_here(product):
        sys.exit(f"{product}1 already runs on {LOCAL}")
    start = time.monotonic()
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
    if task == TAKES_EFFECT:
        while not runs_here(product) and time.monotonic() - start < EFFECT_TIMEOUT_SECONDS:
            time.sleep(0.005)
        seconds = time.monotonic() - start
    errors = process.communicate()[1].decode()
    if task != TAKES_EFFECT:
        seconds = time.monotonic() - start
    if process.returncode != 0 or moves and not runs_here(product):
        sys.exit(f"'{' '.join(command)}' failed or had no effect: {errors}")
    return 1000 * seconds


for task, (*commands, revert) in TASKS.items():
    samples = {product: [] for product in TOOLS}
    for product in TOOLS:
        prepare(revert if "move" in task else None, product)
    for run in range(RUNS):
        for product, command in zip(TOOLS, commands):
            samples[product].append(measure(task, words(command, product, run), product))
            prepare(None, product)
            if revert:
                prepare(revert, product)
    ours, theirs = (statistics.median(runs) for runs in samples.values())
    print(
        f"{task:36} Rulemaker {ours:6.0f} ms (slowest {max(samples['rulemaker']):5.0f})"
        f"  Pacemaker {theirs:6.0f} ms (slowest {max(samples['pacemaker']):5.0f})"
        f"  ratio {ours / theirs:.2f}"
    )
