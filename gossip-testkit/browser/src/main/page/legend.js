// SPDX-License-Identifier: Apache-2.0

import { opinions } from "./state.js";

const $ = (id) => document.getElementById(id);

/** Shows legend entries for the symbols that are on the map or are about to appear. */
export function showLegend(network, block) {
  const routes = [...(block?.arrivals.values() ?? [])].filter(({ from }) => from).map(({ route }) => route);
  $("pushed").hidden = !routes.includes("pushed");
  $("pulled").hidden = !routes.includes("pulled");
  $("lost").hidden = network.settings.loss === "0";
  $("refused").hidden = !network.step("forge");
  $("hanging").hidden = network.hanging.size === 0;
  const isDoubted = network.running.some(({ id }) => opinions(network.state, id).dead.length > 0);
  $("doubted").hidden = !isDoubted || network.cutOff.length > 0;
}
