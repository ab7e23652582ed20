// SPDX-License-Identifier: Apache-2.0

/*
 * The claims that captions make. Each is a pattern, and a function that says whether the trace (see trace.js) bears the
 * claim out. The function receives the trace, the number of the block in question, and the pattern's groups.
 */

const NAME = "(org\\d+-peer\\d+)";
const TIME = "([\\d.]+ m?s)";
const ALL = "(the only|both|all \\d+)";

const countOf = (text) => ({ "the only": 1, both: 2 })[text.toLowerCase()] ?? Number(text.replace(/\D/g, ""));
const isAbout = (text, millis) =>
  Math.abs(parseFloat(text) * (text.endsWith("ms") ? 1 : 1000) - millis) <= (text.endsWith("ms") ? 1 : 51);
const last = (run, ...actions) => run.steps.findLast(({ action }) => actions.includes(action));
const holders = (run, number) => run.arrivals(number).filter(({ node }) => run.running.includes(node));
const pulled = (run, number) => holders(run, number).filter(({ route }) => route === "pulled").length;
const timeOf = (run, number) =>
  Math.max(...holders(run, number).map(({ millis }) => millis)) - run.arrivals(number)[0].millis;
const forwarded = (run, number) => run.arrivals(number).filter(({ from }) => from).length;
const usesTree = (run) => run.settings.strategy.startsWith("prefix-tree");
const judges = (run, name) => run.running.filter((one) => one !== name && run.verdict(one, name)?.type === "dead");
const believers = (run, name) =>
  run.running.filter((one) => one !== name && !run.isPaused(one) && run.verdict(one, name)?.type === "alive");
const deathsOf = (run, name) =>
  judges(run, name)
    .filter((one) => !run.isPaused(one))
    .map((one) => run.verdict(one, name));
const forged = (run) => run.forged(last(run, "forge").millis);
const mistakes = (run) =>
  run.deaths().filter(({ peer, millis }) => peer !== last(run, "pause").value && millis >= last(run, "pause").millis);

export const CLAIMS = [
  [
    `Block \\d+ reached ${ALL} nodes? in ${TIME}`,
    (run, n, all, time) =>
      countOf(all) === run.running.length &&
      holders(run, n).length === run.running.length &&
      isAbout(time, timeOf(run, n)),
  ],
  [`${NAME} publishes block (\\d+)`, (run, n, name, number) => !run.isPaused(name) && Number(number) === n],
  [
    `sends block (\\d+) to ${NAME}, which is paused`,
    (run, n, number, name) => run.isPaused(name) && Number(number) === n,
  ],
  [`The block waits there until ${NAME}`, (run, n, name) => !run.arrivals(n).some(({ node }) => node === name)],
  [
    "(\\d+) of (\\d+) nodes? ha(?:d|ve) block",
    (run, n, some, all) => +some === holders(run, n).length && +all === run.running.length,
  ],
  [
    "reached only (\\d+) of (\\d+)",
    (run, n, some, all) => +some === holders(run, n).length && +all === run.running.length,
  ],
  ["(\\d+) nodes? pulled it", (run, n, count) => +count === pulled(run, n)],
  ["(\\d+) nodes? pulled block (\\d+)", (run, n, count, number) => +count === pulled(run, +number)],
  ["It was split into parts", (run, n) => run.parts(n).length > 0 && pulled(run, n) === 0],
  ["The parts were not enough", (run, n) => run.parts(n).length > 0 && pulled(run, n) > 0],
  [
    "(\\d+) of (\\d+) cop\\w+ \\w+ lost",
    (run, n, lost, all) => +all === run.copies(n).length && +lost >= run.copies(n).filter((copy) => copy.lost).length,
  ],
  ["other copies got through", (run, n) => pulled(run, n) === 0],
  [
    "same tree, so (\\d+) cop",
    (run, n, count) => usesTree(run) && +count === run.copies(n).length && +count === forwarded(run, n),
  ],
  [
    "with (\\d+) cop\\w+, (\\d+) of them redundant",
    (run, n, all, spare) => +all === run.copies(n).length && +spare <= all - forwarded(run, n),
  ],
  ["A tree needs only (\\d+)", (run, n, count) => +count === forwarded(run, n)],
  ["The tree skips", (run, n) => usesTree(run) && pulled(run, n) === 0],
  ["Without a fixed route", (run) => !usesTree(run)],
  [
    `${NAME} forwarded (\\d+) `,
    (run, n, name, count) => +count === [...run.copies(1), ...run.parts(1)].filter(({ node }) => node === name).length,
  ],
  [
    "One node in each organization",
    (run, n) => run.settings.orgs > 1 && run.arrivals(n).length - forwarded(run, n) === +run.settings.orgs,
  ],
  [
    `The whole block took ${TIME} and the split block ${TIME}`,
    (run, n, first, second) =>
      run.parts(1).length === 0 &&
      run.parts(2).length > 0 &&
      isAbout(first, timeOf(run, 1)) &&
      isAbout(second, timeOf(run, 2)),
  ],
  [
    `The blocks took ${TIME} and ${TIME}`,
    (run, n, first, second) => isAbout(first, timeOf(run, 1)) && isAbout(second, timeOf(run, 2)),
  ],
  ["With parts, all nodes upload", (run) => timeOf(run, 2) < timeOf(run, 1) && pulled(run, 2) === 0],
  ["smaller than 64 KB", (run) => run.settings.size < 64],
  [
    `After ${TIME}, the (\\d* ?)other nodes? had block 1`,
    (run, n, time, count) => {
      const late = run
        .arrivals(1)
        .map(({ millis }) => millis - last(run, "heal").millis)
        .filter((millis) => millis > 0);
      return late.length === Number(count || 1) && isAbout(time, Math.max(...late));
    },
  ],
  ["anti-entropy filled the gap", (run) => pulled(run, 1) > 0],
  [
    `Every peer (?:had already )?declared ${NAME} dead`,
    (run, n, name) => judges(run, name).length === run.running.filter((one) => one !== name).length,
  ],
  [
    `(\\d+) of \\d+ peers? (?:had already )?declared ${NAME} dead`,
    (run, n, count, name) => +count === deathsOf(run, name).length && believers(run, name).length === 0,
  ],
  [
    `declared ${NAME} dead within ${TIME}`,
    (run, n, name, time) =>
      isAbout(time, Math.max(...deathsOf(run, name).map(({ millis }) => millis)) - last(run, "pause", "stop").millis),
  ],
  [
    `declared ${NAME} dead [^,]*? when its timeout ran out`,
    (run, n, name) => deathsOf(run, name).every(({ reason }) => reason === "silent"),
  ],
  [
    `declared ${NAME} dead [^,]*? because it is unreachable`,
    (run, n, name) => deathsOf(run, name).every(({ reason }) => reason === "unreachable"),
  ],
  [`also got ${NAME} declared dead`, (run, n, name) => mistakes(run).some(({ peer }) => peer === name)],
  ["Lost heartbeats", (run) => run.settings.loss !== "0"],
  ["There was no false positive", (run) => mistakes(run).length === 0],
  [
    `(The only|Both|All \\d+) recipients? rejected`,
    (run, n, all) => countOf(all) === forged(run).length && forged(run).every(run.refusal),
  ],
  [
    "(\\d+) of (\\d+) recipients? rejected",
    (run, n, some, all) => +all === forged(run).length && +some <= forged(run).filter(run.refusal).length,
  ],
  ["\\. (\\d+) cop\\w+ \\w+ lost", (run, n, lost) => +lost === forged(run).filter((copy) => copy.lost).length],
  ["did not reach any node", (run) => forged(run).every(({ lost }) => lost)],
  [`${NAME} rejoined after`, (run, n, name) => believers(run, name).length > 0],
  [
    `${NAME} rejoined .* It pulled block (\\d+)`,
    (run, n, name, number) => run.arrivals(+number).some(({ node, route }) => node === name && route === "pulled"),
  ],
  ["\\d+ of (\\d+) nodes? knew within", (run, n, all) => +all === run.running.length],
  ["loses (\\d+)% of messages", (run, n, percent) => percent === run.settings.loss],
  ["(\\d+) nodes? still lacked block", (run, n, count) => +count <= run.running.length - holders(run, n).length],
  ["a new connection times out", (run) => parseFloat(run.settings.delay) > 1],
  ["undefined|NaN|Infinity|\\b1 (?:nodes|copies|peers|recipients|parts|blocks)|\\b1 \\w+ were", () => false],
].map(([pattern, holds]) => ({ pattern: new RegExp(pattern), holds }));
