// SPDX-License-Identifier: Apache-2.0

/** The message kinds. Each has a color from page.css and a shape, so that the page does not rely on color alone. */
export const KINDS = {
  block: {
    plural: "blocks",
    meaning: "new records",
    colour: "--block",
    shape: "M-.85 -.85H.85V.85H-.85Z",
  },
  heartbeat: {
    plural: "heartbeats",
    meaning: "I am alive",
    colour: "--heartbeat",
    shape: "M0 1.1C-2 -.3 -1.1 -1.1 -.6 -1.1Q-.1 -1.1 0 -.5Q.1 -1.1 .6 -1.1C1.1 -1.1 2 -.3 0 1.1Z",
  },
  "state info": {
    plural: "StateInfo",
    meaning: "this is my ledger height",
    colour: "--state-info",
    shape: "M0 -1.1L1.1 .85H-1.1Z",
  },
  request: {
    plural: "requests",
    meaning: "which blocks or members do you have?",
    colour: "--request",
    shape: "M1 0A1 1 0 1 1 -1 0A1 1 0 1 1 1 0ZM.5 0A.5 .5 0 1 0 -.5 0A.5 .5 0 1 0 .5 0Z",
  },
  digest: {
    plural: "digests",
    meaning: "this is what I have",
    colour: "--digest",
    shape: "M-1 -1H1V-.5H-1ZM-1 -.25H1V.25H-1ZM-1 .5H1V1H-1Z",
  },
  other: {
    plural: "other",
    meaning: "handshakes, acknowledgments, and more",
    colour: "--other",
    shape: "M.6 0A.6 .6 0 1 1 -.6 0A.6 .6 0 1 1 .6 0Z",
  },
};
