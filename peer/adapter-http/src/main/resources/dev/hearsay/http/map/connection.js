// SPDX-License-Identifier: Apache-2.0

const RETRY_MILLIS = 2000;

/**
 * Loads a snapshot of the network, followed by either all events of a simulation or a stream of live events. If the
 * connection closes, starts over after a delay, because a different server may be listening by then.
 *
 * @param page provides the callbacks onNetwork(network), onSimulation(network, events), onEvent(event), and
 *     onConnection(connected)
 */
export async function connect(page) {
  try {
    const network = await read("network");
    if (network.live) {
      page.onNetwork(network);
      follow(page, network.last);
    } else {
      const { events } = await read("timeline");
      page.onSimulation(network, events);
    }
    page.onConnection(true);
  } catch (error) {
    console.warn(error);
    retry(page);
  }
}

async function read(path) {
  const response = await fetch(path, { cache: "no-store" });
  if (!response.ok) {
    throw new Error(`${path}: status ${response.status}`);
  }
  return response.json();
}

function follow(page, last) {
  const source = new EventSource(`events?after=${last}`);
  source.onmessage = ({ data }) => {
    const event = JSON.parse(data);
    if (event.type === "lost") {
      source.close();
      setTimeout(() => connect(page), RETRY_MILLIS);
    } else {
      page.onEvent(event);
    }
  };
  source.onerror = () => {
    source.close();
    retry(page);
  };
}

function retry(page) {
  page.onConnection(false);
  setTimeout(() => connect(page), RETRY_MILLIS);
}
