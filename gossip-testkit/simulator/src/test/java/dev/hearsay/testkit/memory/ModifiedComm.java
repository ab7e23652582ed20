// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.CommListener;
import dev.hearsay.domain.port.ForwardingComm;
import org.jspecify.annotations.Nullable;

/** Forwards to a correct transport; a subclass adds one fault. */
class ModifiedComm extends ForwardingComm implements ForwardingListener {

  private @Nullable CommListener listener;

  ModifiedComm(Comm comm) {
    super(comm);
  }

  @Override
  public final CommListener target() {
    CommListener given = listener;
    if (given == null) {
      throw new IllegalStateException("not started");
    }
    return given;
  }

  @Override
  public void start(CommListener given) {
    listener = given;
    delegate().start(this);
  }
}
