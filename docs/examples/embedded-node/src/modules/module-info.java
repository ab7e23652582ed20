// SPDX-License-Identifier: Apache-2.0

/** Declares the example as a module so that it can run on the module path. */
module example {
  requires hearsay.embed;
  requires adapter.crypto.bc;
  requires gossip.domain;
}
