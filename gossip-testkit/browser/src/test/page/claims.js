// SPDX-License-Identifier: Apache-2.0

/*
 * Every sentence that a caption or a figure can show. Each claim is the pattern of a whole sentence, and a function that
 * says whether the trace (see trace.js) bears the sentence out. The function receives the trace, the number of the
 * orderer's last block, and the pattern's groups.
 */

const NAME = "(org\\d+-peer\\d+)";
const NAMES = "(org[\\w-]+(?: and org[\\w-]+)?|\\d+ nodes)";
const TIME = "([\\d.]+ m?s)";
const ALL = "([Tt]he only|[Bb]oth|[Aa]ll \\d+)";
const COPIES = "(\\d+) cop(?:y|ies)";
const JUDGES = "(Every peer|Every unpaused peer that knew the node)";
const CONDITIONS = "(?:, \\d+ [KM]B|, \\d+ Mbit/s|, \\d+% loss|, [\\d.]+ s delay)*";

const countOf = (text) => ({ "the only": 1, both: 2 })[text.toLowerCase()] ?? Number(text.replace(/\D/g, ""));
const isAbout = (text, millis) =>
  Math.abs(parseFloat(text) * (text.endsWith("ms") ? 1 : 1000) - millis) <= (text.endsWith("ms") ? 1 : 51);
const areNamed = (text, names) =>
  names.length > 2 ? parseInt(text) === names.length : text.split(" and ").sort().join() === names.toSorted().join();
const last = (run, ...actions) => run.steps.findLast(({ action }) => actions.includes(action));
const isAge = (run, time) => isAbout(time, run.millis - run.steps.at(-1).millis);
const awake = (run) => run.running.filter((name) => !run.isPaused(name));
const others = (names, name) => names.filter((one) => one !== name);

// ---- blocks

const holders = (run, number) => run.arrivals(number).filter(({ node }) => run.running.includes(node));
const allHave = (run, number) => holders(run, number).length === run.running.length;
const pulled = (run, number) => holders(run, number).filter(({ route }) => route === "pulled").length;
const timeOf = (run, number) =>
  Math.max(...holders(run, number).map(({ millis }) => millis)) - run.arrivals(number)[0].millis;
const forwarded = (run, number) => run.arrivals(number).filter(({ from }) => from).length;
const sent = (run, number) => [...run.copies(number), ...run.parts(number)];
const bytesOf = (messages) => messages.reduce((sum, { content }) => sum + Number(content.bytes), 0);
const newest = (run, number) => (number === 0 || run.arrivals(number).length > 0 ? number : newest(run, number - 1));
const lateArrivals = (run) => run.arrivals(1).filter(({ millis }) => millis > last(run, "heal").millis);

/** Returns the share of a block's bytes that its publishers have sent. */
function publishersShare(run, number) {
  const publishers = run.arrivals(number).flatMap(({ node, from }) => (from ? [] : node));
  return bytesOf(sent(run, number).filter(({ node }) => publishers.includes(node))) / bytesOf(sent(run, number));
}

// ---- membership

const sidesOf = (run) => last(run, "cut").value.split(",");
const isAcross = (side, a, b) => side.includes(a) !== side.includes(b);
const reachable = (run, name) => others(awake(run), name).filter((peer) => !isAcross(run.cutOff, name, peer));
const crossings = (run) =>
  run
    .links()
    .filter(({ node, peer }) => isAcross(sidesOf(run), node, peer))
    .filter(({ node, peer }, i, all) => all.some((back) => back.node === peer && back.peer === node));
const sees = (run, name, peer) => run.verdict(name, peer)?.type === "alive";
const judges = (run, name) => others(run.running, name).filter((one) => run.verdict(one, name)?.type === "dead");
const believers = (run, name) => others(awake(run), name).filter((one) => sees(run, one, name));
const deathsOf = (run, name) =>
  judges(run, name)
    .filter((one) => !run.isPaused(one))
    .map((one) => run.verdict(one, name));
const mistakes = (run) =>
  run.deaths().filter(({ peer, millis }) => peer !== last(run, "pause").value && millis >= last(run, "pause").millis);
const forged = (run) => run.forged(last(run, "forge").millis);

/** Returns the unpaused nodes that do not see a peer as alive, although no partition or setting hides the peer. */
function strangers(run) {
  const orgOf = (name) => /\d+/.exec(name)[0];
  const isHidden = (a, b) => orgOf(a) !== orgOf(b) && [a, b].map(orgOf).includes(run.settings.hidden);
  return awake(run).filter((name) =>
    reachable(run, name).some((peer) => !isHidden(name, peer) && !sees(run, name, peer)),
  );
}

function areJudges(run, name, who) {
  const areAll = deathsOf(run, name).length === others(run.running, name).length;
  return believers(run, name).length === 0 && areAll === (who === "Every peer");
}

/** Whether heartbeats were sent to a node while it waited in vain, and every new one among them was lost. */
function wereLost(run, { node, peer, millis }) {
  const from = millis - 1000 * parseFloat(run.settings.timeout);
  const copies = run.heartbeats(peer).filter((copy) => copy.to === node && from < copy.millis && copy.millis < millis);
  const isNew = ({ content }) =>
    !run
      .heartbeats(peer)
      .some((old) => old.millis <= from && old.content["sequence number"] === content["sequence number"]);
  return copies.some(isNew) && copies.filter(isNew).every(({ lost }) => lost);
}

/** Returns the copies of the first node's latest heartbeat. */
function heartbeat(run) {
  const all = run.heartbeats("org1-peer0");
  const latest = all.findLast(({ node }) => node === "org1-peer0").content["sequence number"];
  return all.filter(({ content }) => content["sequence number"] === latest);
}

/** Instructions, and general rules of the protocol. They claim nothing about the run. */
const GENERAL = [
  "These nodes keep copies of a ledger in sync by gossip, with no central coordinator",
  "Choose a scene above, or publish a block and watch it spread",
  "The nodes are discovering each other",
  "The expected outcome has not occurred",
  "The orderer gives org1-peer0 a new block",
  "Watch the nodes gossip it from peer to peer",
  "Change the fan-out and compare",
  "Compare this way of spreading the block with random gossip",
  "Choose a message loss and compare",
  "See which nodes miss the block and how they recover",
  "See which nodes forward block 1",
  "The busiest node other than the publisher will be stopped",
  "Peers exchange the parts that they receive",
  "See how block 2 spreads without it",
  "In this scene, a partition splits the network in two",
  "See how far block 1 spreads from org1-peer0",
  "Nothing crosses the partition",
  "Nodes try to reconnect to dead peers at intervals",
  "Anti-entropy fetches missing blocks from peers",
  "A node cannot forward a whole block until it has all of it",
  "See how much each node uploads",
  "Choose more and compare",
  "See where each organization gets the block",
  "Blocks are pushed only within an organization",
  "The rings show how long each node will still wait for org1-peer0 before declaring it dead",
  "Watch a heartbeat spread by gossip and refill them",
  "The failure detector declares a node dead when its timeout runs out",
  "Watch the rings",
  "A longer timeout is safer but slower",
  "See if any node accepts it",
  "A node accepts a heartbeat only with its author's signature",
  "Click the end of an arrow to inspect the message",
  "Follow it from node to node and see who forwards it",
  "A node has to rediscover its peers before it can catch up",
  "A failure detector cannot tell a dead node from a slow one",
  "See how each side views the other",
  "Publish a block, then heal the partition",
  "Publish a (?:large )?block and (?:compare|see how it spreads|see what has changed|see if it still reaches every node)",
  "The block size matters if the bandwidth is limited",
].map((pattern) => [pattern, () => true]);

const SETTINGS = [
  [
    "In classic gossip, each node pushes the block to random peers, here with a fan-out of (\\d+)",
    ({ settings }, n, fanout) => settings.strategy === "fabric-push" && settings.fanout === fanout,
  ],
  ["The network loses no messages|Messages are no longer lost", ({ settings }) => settings.loss === "0"],
  ["The network (?:now )?loses (\\d+)% of messages", ({ settings }, n, percent) => percent === settings.loss],
  ["Messages now take ([\\d.]+) s longer than usual", ({ settings }, n, delay) => `${delay}s` === settings.delay],
  ["The bandwidth is no longer limited", ({ settings }) => settings.bandwidth === "0"],
  ["Each node can now upload (\\d+) Mbit/s", ({ settings }, n, rate) => rate === settings.bandwidth],
  ["There is only one organization", ({ settings }) => settings.orgs === "1"],
  ["Several organizations share one ledger", ({ settings }) => settings.orgs > 1],
  [
    "A peer declares a node dead after ([\\d.]+) s of silence",
    ({ settings }, n, time) => `${time}s` === settings.timeout,
  ],
  [
    "The nodes have restarted, and may now split large blocks",
    (run) => run.steps.some(({ action, millis }) => action === "strategy" && millis > 0),
  ],
  [
    "The new setting starts or restarts (no|\\d+) nodes?",
    (run, n, count) =>
      (Number(count) || 0) === run.running.filter((name) => run.startOf(name) >= run.steps.at(-1).millis).length,
  ],
];

const BLOCKS = [
  [
    `Block (\\d+) reached ${ALL} nodes? in ${TIME}(?:, with (?:${COPIES})?(?: and )?(?:(\\d+) parts?)?)?`,
    (run, n, number, all, time, copies = 0, parts = 0) =>
      +number === n &&
      countOf(all) === run.running.length &&
      allHave(run, n) &&
      isAbout(time, timeOf(run, n)) &&
      +copies === run.copies(n).length &&
      +parts === run.parts(n).length,
  ],
  [
    `${COPIES} (?:was|were) redundant`,
    (run, n, count) =>
      +count <= run.copies(n).filter(({ lost }) => !lost).length - (run.parts(n).length ? 0 : forwarded(run, n)),
  ],
  [
    `${COPIES} (?:was|were) lost`,
    (run, n, count) => +count >= run.copies(n).filter(({ lost }) => lost).length && +count <= run.copies(n).length,
  ],
  ["(\\d+) nodes? pulled the block through anti-entropy", (run, n, count) => +count === pulled(run, n)],
  [
    `The orderer sends block (\\d+) to ${NAME}(, which is paused)?`,
    (run, n, number, name, paused) => +number === n && run.isPaused(name) === Boolean(paused),
  ],
  [
    `${NAME} cannot forward the block until it resumes`,
    (run, n, name) => !run.arrivals(n).some(({ node }) => node === name),
  ],
  [
    `After ${TIME}, every node that ${NAME} can reach had the block`,
    (run, n, time, name) =>
      isAge(run, time) && reachable(run, name).every((peer) => holders(run, n).some(({ node }) => node === peer)),
  ],
  ["No running node has block (\\d+)", (run, n, number) => +number === newest(run, n) && !holders(run, +number).length],
  ["Every running node has block (\\d+)", (run, n, number) => +number === newest(run, n) && allHave(run, +number)],
  [
    `Only ${NAME} has block (\\d+)`,
    (run, n, name, number) =>
      holders(run, +number)
        .map(({ node }) => node)
        .join() === name,
  ],
  [
    "(\\d+) of (\\d+) running nodes have block (\\d+)",
    (run, n, some, all, number) => +some === holders(run, +number).length && +all === run.running.length,
  ],
  [
    "Block 1 has reached (\\d+) of (\\d+) nodes",
    (run, n, some, all) => +some === holders(run, 1).length && +all === run.running.length,
  ],
  [
    `${NAME} forwarded (\\d+) (?:copy|copies|parts?) of block 1 and has now stopped`,
    (run, n, name, count) =>
      !run.running.includes(name) && +count === sent(run, 1).filter(({ node }) => node === name).length,
  ],
  ["The publisher splits block (\\d+) into parts", (run, n, number) => run.parts(+number).length > 0],
  [
    `(Whole|Split) block (\\d+) took ${TIME}(?:, with (\\d+)% of the bytes sent by publishers)?`,
    (run, n, kind, number, time, percent) =>
      (kind === "Split") === run.parts(+number).length > 0 &&
      isAbout(time, timeOf(run, +number)) &&
      (percent === undefined || +percent === Math.round(100 * publishersShare(run, +number))),
  ],
  [
    `After ${TIME}, the (?:(\\d+) )?other nodes? had block 1 too`,
    (run, n, time, count = 1) =>
      allHave(run, 1) &&
      lateArrivals(run).length === +count &&
      isAbout(time, lateArrivals(run).at(-1).millis - last(run, "heal").millis),
  ],
  ["Every node had block 1 before the partition healed", (run) => allHave(run, 1) && lateArrivals(run).length === 0],
  [
    `${NAME} pulled (\\d+) blocks? through anti-entropy`,
    (run, n, name, count) => {
      const isPull = ({ node, route, millis }) => node === name && route === "pulled" && millis >= run.startOf(name);
      return (
        +count ===
        Array.from({ length: n }, (_, i) => run.arrivals(i + 1))
          .flat()
          .filter(isPull).length
      );
    },
  ],
];

const MEMBERS = [
  [`${NAME} has stopped`, (run, n, name) => !run.running.includes(name)],
  [`${NAME} is restarting`, (run, n, name) => run.startOf(name) === last(run, "start").millis],
  [`${NAME} is paused and sends no heartbeats`, (run, n, name) => run.isPaused(name)],
  [`${NAME} has resumed, and sends heartbeats again`, (run, n, name) => awake(run).includes(name)],
  [
    `${NAME} is paused, and (\\d+)% of messages are lost`,
    (run, n, name, percent) => run.isPaused(name) && percent === run.settings.loss,
  ],
  [`${NAMES} (?:is|are) stopped`, (run, n, names) => areNamed(names, run.stopped)],
  [`${NAMES} (?:is|are) paused`, (run, n, names) => areNamed(names, run.running.filter(run.isPaused))],
  ["No other node is running", (run) => others(run.running, run.steps.at(-1).value).length === 0],
  [
    "Every other running node is paused",
    (run) => others(run.running, run.steps.at(-1).value).length > 0 && awake(run).length === 0,
  ],
  [`${NAME} can reach no other node`, (run, n, name) => reachable(run, name).length === 0],
  ["No node can reach another one", (run) => awake(run).every((name) => reachable(run, name).length === 0)],
  [
    `After ${TIME}, the nodes that can reach each other were connected`,
    (run, n, time) => isAge(run, time) && strangers(run).length === 0,
  ],
  ["(\\d+) nodes? did not see every reachable peer as alive", (run, n, count) => +count === strangers(run).length],
  [`The page stopped waiting after ${TIME}`, (run, n, time) => parseFloat(time) * 1000 <= run.millis],
  ["No partition separates the nodes", (run) => run.cutOff.length === 0],
  [`A partition separates ${NAMES} from all other nodes`, (run, n, names) => areNamed(names, run.cutOff)],
  [
    `After ${TIME}, no unpaused node saw a node on the other side as alive`,
    (run, n, time) =>
      isAge(run, time) &&
      !awake(run).some((name) => run.running.some((peer) => isAcross(run.cutOff, name, peer) && sees(run, name, peer))),
  ],
  [
    "The partition has healed, and (a|no) link connects the two sides",
    (run, n, article) => run.cutOff.length === 0 && (article === "a") === crossings(run).length > 0,
  ],
  [
    `${JUDGES} had already declared ${NAME} dead`,
    (run, n, who, name) =>
      areJudges(run, name, who) && deathsOf(run, name).every(({ millis }) => millis < run.steps.at(-1).millis),
  ],
  [
    `${JUDGES} declared ${NAME} dead within ${TIME} of the failure(, after a timeout|, because it was unreachable)?`,
    (run, n, who, name, time, why) =>
      areJudges(run, name, who) &&
      isAbout(time, Math.max(...deathsOf(run, name).map(({ millis }) => millis)) - last(run, "pause", "stop").millis) &&
      deathsOf(run, name).every(
        ({ reason }) => !why || reason === (why.includes("timeout") ? "silent" : "unreachable"),
      ),
  ],
  [
    `${NAME} was also declared dead, although it was running: a false positive`,
    (run, n, name) => awake(run).includes(name) && mistakes(run).some(({ peer }) => peer === name),
  ],
  ["There was no false positive", (run) => mistakes(run).length === 0],
  [
    `After ${TIME}, the heartbeat had reached (\\d+) of (\\d+) nodes?`,
    (run, n, time, some, all) => {
      const arrived = heartbeat(run).filter(({ lost, arrival }) => !lost && arrival <= run.millis);
      const reached = new Set(["org1-peer0", ...arrived.map(({ to }) => to)]);
      return (
        isAbout(time, run.millis - heartbeat(run)[0].millis) && +some === reached.size && +all === run.running.length
      );
    },
  ],
  [
    `The nodes had sent ${COPIES}(?:, with (\\d+) still in flight)?`,
    (run, n, all, flying = 0) =>
      +all === heartbeat(run).length &&
      +flying >= heartbeat(run).filter(({ lost, arrival }) => !lost && !(arrival <= run.millis)).length,
  ],
  [`An attacker forges a heartbeat from ${NAME}`, (run, n, name) => last(run, "forge").value === name],
  [
    `${ALL} recipients? rejected it`,
    (run, n, all) => countOf(all) === forged(run).length && forged(run).every(run.refusal),
  ],
  [
    "(\\d+) of (\\d+) recipients? rejected it",
    (run, n, some, all) => +all === forged(run).length && +some === forged(run).filter(run.refusal).length,
  ],
  [`${COPIES} of it (?:was|were) lost`, (run, n, lost) => +lost === forged(run).filter((copy) => copy.lost).length],
  ["The forged heartbeat did not reach any node", (run) => forged(run).every(({ lost }) => lost)],
];

/** The heading above a figure, and the two lines below it. */
const FIGURES = [
  ["(\\d+) nodes?, no block yet", (run, n, count) => +count === run.running.length && newest(run, n) === 0],
  [
    `Block (\\d+): (random gossip with fan-out \\d+|flood|gossip along a tree|sent whole|split into parts)${CONDITIONS}`,
    (run, n, number, way) => (way === "split into parts") === run.parts(+number).length > 0,
  ],
  [`(?:Block 2, after )?${NAME} has failed`, (run, n, name) => !run.running.includes(name)],
  ["During a network partition", (run) => run.cutOff.length > 0],
  ["After the partition has healed", (run) => run.cutOff.length === 0],
  [
    `Reached (\\d+) of ([1-9]\\d*) nodes?(?: in ${TIME})?`,
    (run, n, some, all) => +some <= +all && +all === run.running.length,
  ],
  ["No node is running", (run) => run.running.length === 0],
  [
    `(?:(\\d+) small parts? sent)?(?:; )?(?:${COPIES} sent: (?:none wasted|(?:(?:, )?\\d+ (?:first|redundant|lost|pulled|in flight))+))?`,
    (run, n, parts = 0, copies = 0) =>
      run.arrivals(1).length === 0 ||
      (+parts === run.parts(newest(run, n)).length && +copies === run.copies(newest(run, n)).length),
  ],
  ["Trying to reconnect|Next attempt to reconnect within \\d+ s", (run) => crossings(run).length === 0],
  [
    "A heartbeat of org1-peer0 spreads by gossip \\(fan-out (\\d+)\\) and resets each timer to (\\d+) s",
    ({ settings }, n, fanout, timeout) => fanout === settings.fanout && `${timeout}s` === settings.timeout,
  ],
  [
    `(?:False positive|Failure detector): ${NAME} is (running|paused|stopped)`,
    (run, n, name, condition) =>
      condition === (!run.running.includes(name) ? "stopped" : run.isPaused(name) ? "paused" : "running"),
  ],
  [
    "(\\d+) of ([1-9]\\d*) nodes? (?:wrongly )?declared it dead",
    (run, n, some, all) => +some <= +all && +all <= awake(run).length,
  ],
  ["No unpaused node knows it", (run) => believers(run, last(run, "stop", "pause", "resume").value).length === 0],
  [
    `It sends (?:no )?heartbeats${CONDITIONS}; the timeout is (\\d+) s`,
    ({ settings }, n, time) => `${time}s` === settings.timeout,
  ],
  [`${NAME} sends a heartbeat in the name of ${NAME}`, (run, n, forger) => forged(run)[0].node === forger],
  ["A forged heartbeat", () => true],
];

/** The scenes' lessons, which name a cause. */
const LESSONS = [
  [
    "All nodes use the same tree, so each one gets exactly one copy",
    (run) =>
      others(run.running, "org1-peer0").every((name) => run.copies(1).filter(({ to }) => to === name).length === 1) &&
      pulled(run, 1) === 0,
  ],
  ["A tree needs only (\\d+) copies", (run, n, count) => +count === forwarded(run, 1) && +count < run.copies(1).length],
  [
    "The tree skips dead nodes, so other nodes took over the forwarding",
    (run) =>
      run.copies(1).some(({ node }) => node === run.stopped[0]) &&
      run.copies(2).every(({ to }) => to !== run.stopped[0]) &&
      pulled(run, 2) === 0,
  ],
  [
    "The two sides had to reconnect first",
    (run) => crossings(run).every(({ millis }) => millis >= last(run, "heal").millis),
  ],
  [
    "The publisher uploads most copies of a whole block, whereas all nodes upload parts",
    (run) =>
      publishersShare(run, 1) > 2 / 3 &&
      publishersShare(run, 2) < 0.25 &&
      run.running.every((name) => run.parts(2).some(({ node }) => node === name)),
  ],
  [
    "One node in each organization therefore got the block from the orderer",
    (run) =>
      run.arrivals(1).length - forwarded(run, 1) === +run.settings.orgs &&
      run.copies(1).every(({ node, to }) => node.split("-")[0] === to.split("-")[0]),
  ],
  ["Here, lost heartbeats caused the false positive", (run) => mistakes(run).every((death) => wereLost(run, death))],
];

const claimsOf = (list, isLesson) =>
  list.map(([pattern, holds]) => ({ pattern: new RegExp(`^(?:${pattern})$`), holds, isLesson }));

export const CLAIMS = [
  ...claimsOf([...GENERAL, ...SETTINGS, ...BLOCKS, ...MEMBERS, ...FIGURES], false),
  ...claimsOf(LESSONS, true),
];

/** Mistakes in a sentence that its pattern would allow. */
export const BAD_GRAMMAR =
  /\b1 (?:nodes|copies|peers|recipients|parts|blocks)|\b1 \w+ were|\b(?!1 )\d+ (?:node|copy|peer|recipient|part|block)\b/;
