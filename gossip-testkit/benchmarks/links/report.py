# SPDX-License-Identifier: Apache-2.0
"""Formats results as a Markdown table. Each figure is the median over the rounds, followed by their range."""
from operator import sub
from statistics import median


def _fault_rows(scenario, faults):
    for fault, result in faults.items():
        yield f"Longest delay, `{fault}` for {scenario.duration(fault):g} s", "{:.2f} s", (result["longestSeconds"],)
    if healthy := faults.get("none"):
        yield ("Bytes sent by the orderer, `none`", "{:,.0f} ({:.3f} copies)",
               (healthy["ordererBytes"], healthy["ordererCopies"]))


def _overload_rows(scenario, result):
    stream = result["streams"][-1]
    yield (f"Throughput with {scenario.load[-1] * scenario.rate / 8:g} MB/s offered", "{:.1f} MB/s",
           (stream["carried"] * scenario.rate / 8,))
    yield "Copies sent, all uplinks together", "{:.2f}", (sum(stream["copiesOfEachUplink"]),)
    yield "Peak memory of a node under overload", "{:.0f} MB", (max(result["peakMB"]),)


def _membership_rows(scenario, result):
    interval = scenario.block_interval
    load = f"{scenario.orgs} organizations, a block every {interval:g} s" if interval else "idle"
    yield f"Traffic per node, {load}", "{:.1f} KB/s", (result["bytesPerSecond"] / 1e3,)
    if scenario.late:
        yield "Time until all nodes list a new node", "{:.1f} s", (result["joinSeconds"],)
        yield "Time until all nodes drop a stopped node", "{:.1f} s", (result["stopSeconds"],)
        yield "Time until all nodes drop a frozen node", "{:.1f} s", (result["freezeSeconds"],)


def _leader_counts(fault, results):
    """Lists every round, because a median would hide a single failed election."""
    rounds = [result["faults"][fault]["leadersAfter"] for result in results]
    return "No election" if None in rounds else ", ".join(str(len(leaders)) for leaders in rounds)


def rows(measure, scenario, result):
    """Yields the label, format, and values of each row for one trial. Measures A and B omit some rows."""
    if scenario.faults:
        yield from _fault_rows(scenario, result["faults"])
        return
    if scenario.is_membership:
        yield from _membership_rows(scenario, result)
        return
    if scenario.has_one_source:
        times = result["otherOrgSeconds"]
        yield "Time until the other organization has a block, p50 / max", "{:.2f} / {:.2f} s", (median(times), max(times))
        return
    if scenario.is_overload:
        yield from _overload_rows(scenario, result)
        return
    singles, streams, late = result["singles"], result["streams"], result["late"]
    if singles and measure != "B":
        seconds = median(singles["lastNodeSeconds"])
        yield "Time until the last node has a block", "{:.2f} T ({:,.0f} ms)", (seconds / result["T"], 1e3 * seconds)
        yield "Copies sent on the busiest uplink", "{:.2f}", (max(singles["copiesOfEachUplink"]),)
    for index, (load, stream) in enumerate(zip(scenario.load, streams)):
        phase, times = f"phase {index + 1} at {load * scenario.rate / 8:g} MB/s", stream["lastNodeSeconds"]
        yield (f"Time until the last node has a block, {phase}, p50 / max", "{:,.0f} / {:,.0f} ms",
               (1e3 * median(times), 1e3 * max(times)))
        if measure != "B":
            yield f"Copies sent on the busiest uplink, {phase}", "{:.2f}", (max(stream["copiesOfEachUplink"]),)
            yield f"Throughput as a share of uplink bandwidth, {phase}", "{:.1%}", (stream["carried"],)
    if streams:
        relayed = map(sub, streams[-1]["lastNodeSeconds"], streams[-1]["firstNodeSeconds"])
        yield "Time from the first node to the last, last phase, p50", "{:,.0f} ms", (1e3 * median(relayed),)
        yield "CPU time per MB and node, last phase", "{:.0f} ms", (streams[-1]["cpuMillisPerMB"],)
    if late:
        yield "Time for a late node to start and catch up", "{:.1f} s", (late["seconds"],)
        yield "Copies sent to the late node", "{:.2f}", (late["copies"],)
    if measure != "A":
        yield "Peak memory of a node", "{:.0f} MB", (max(result["peakMB"]),)


def summary(measure, scenario, result):
    return "; ".join(form.format(*values) for _, form, values in rows(measure, scenario, result))


def _column(measure, scenario, results):
    cells = {}
    for same_row in zip(*(rows(measure, scenario, result) for result in results)):
        labels, forms, values = zip(*same_row)
        middle, least, most = (forms[0].format(*map(pick, zip(*values))) for pick in (median, min, max))
        cells[labels[0]] = middle if least == most else f"{middle} [{least} to {most}]"
    if results:
        cells |= {f"Leaders after `{fault}`, each round": _leader_counts(fault, results) for fault in scenario.faults}
    return cells


def table(block_bytes, scenarios, contenders, results):
    """`results[measure][contender]` lists the trials that succeeded."""
    lines = [[f"{block_bytes / 1e6:.2g} MB blocks", *(contender.title for contender in contenders.values())]]
    for measure, scenario in scenarios.items():
        columns = [_column(measure, scenario, results[measure][name]) for name in contenders]
        for index, label in enumerate(max(columns, key=len)):
            heading = f"**{scenario.nodes} nodes, {scenario.rate:,g} Mbit/s uplinks**: {label[0].lower()}{label[1:]}"
            lines.append([label if index else heading, *(column.get(label, "Failed") for column in columns)])
    header, *body = (f"| {' | '.join(line)} |" for line in lines)
    return "\n".join([header, "|---" * len(lines[0]) + "|", *body])
