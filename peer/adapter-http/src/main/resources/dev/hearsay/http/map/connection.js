// SPDX-License-Identifier: Apache-2.0

/** The pause before each attempt to reconnect, and between two checks that a simulation is still being served. */
const RETRY_MILLIS = 2000;

/** A running server sends something every second. */
const SILENCE_MILLIS = 5000;

/**
 * Loads a snapshot of the network, followed by either all events of a simulation or a stream of live events. If the
 * connection closes, starts over after a delay, because a different server may be listening by then.
 *
 * @param page provides the callbacks onNetwork(network), onSimulation(network, events), onEvent(event), and
 *     onConnection(status), where the status is "open", "silent", or "lost"
 */
export async function connect(page) {
  let simulation;
  for (;;) {
    try {
      const network = await watched(page, read("network"));
      if (network.live) {
        simulation = undefined;
        page.onNetwork(network);
        page.onConnection("open");
        await follow(page, network.last);
      } else {
        if (!simulation || simulation.run !== network.run) {
          page.onSimulation(network, (await read("timeline")).events);
          simulation = network;
        }
        page.onConnection("open");
      }
    } catch (error) {
      console.warn(error);
      page.onConnection("lost");
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MILLIS));
  }
}

async function request(path) {
  const response = await fetch(path, { cache: "no-store" });
  if (!response.ok) {
    throw new Error(`${path}: status ${response.status}`);
  }
  return response;
}

const read = async (path) => (await request(path)).json();

/** Waits for the server's response, and reports if that takes too long. A suspended server keeps its connections. */
async function watched(page, response) {
  const timer = setTimeout(() => page.onConnection("silent"), SILENCE_MILLIS);
  try {
    return await response;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Passes on the events after the given number, until the server reports that some were lost. An EventSource would hide
 * the comment lines, which are the only sign of life of an idle server.
 */
async function follow(page, last) {
  const { body } = await watched(page, request(`events?after=${last}`));
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = "";
  for (;;) {
    const { done, value } = await watched(page, reader.read());
    if (done) {
      throw new Error("the server has closed the event stream");
    }
    page.onConnection("open");
    const lines = (unfinished + value).split("\n");
    unfinished = lines.pop();
    for (const line of lines.filter((one) => one.startsWith("data:"))) {
      const event = JSON.parse(line.slice("data:".length));
      if (event.type === "lost") {
        return reader.cancel();
      }
      page.onEvent(event);
    }
  }
}
