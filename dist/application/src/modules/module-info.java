// SPDX-License-Identifier: Apache-2.0

/**
 * The gossip service, the peer and recording. An automatic module would not be enough, because
 * Maven puts a JAR on the module path only if a module declaration requires it.
 */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module gossip.application {
  requires transitive gossip.service;
  requires transitive peer.application;
  requires transitive adapter.recording;
}
