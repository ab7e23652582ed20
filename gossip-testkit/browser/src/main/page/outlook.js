// SPDX-License-Identifier: Apache-2.0

/*
 * An outlook is what the controls show and act on: {settings, stopped, hanging, cutOff}, of which the last three are
 * lists of node names. It is ahead of the network while the user's actions wait for the nodes to get ready.
 */

/** Returns the outlook of the network at its current time. */
export function outlookOf({ settings, state, hanging, cutOff }) {
  const stopped = [...state.nodes.values()].filter(({ id }) => !state.views.has(id)).map(({ name }) => name);
  return { settings, stopped, hanging: [...hanging], cutOff };
}

/** Returns the outlook after an action. */
export function outlookAfter(outlook, { action, value }) {
  const { settings, stopped, hanging } = outlook;
  const without = (names) => names.filter((name) => name !== value);
  const changes = {
    stop: { stopped: [...stopped, value], hanging: without(hanging) },
    start: { stopped: without(stopped) },
    pause: { hanging: [...hanging, value] },
    resume: { hanging: without(hanging) },
    cut: { cutOff: value.split(",") },
    heal: { cutOff: [] },
  };
  return { ...outlook, ...(action in settings ? { settings: { ...settings, [action]: value } } : changes[action]) };
}
