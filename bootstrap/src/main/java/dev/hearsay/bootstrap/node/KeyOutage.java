// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import com.google.common.base.Throwables;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.pkcs11.TokenException;
import java.util.List;

/** Tells an unavailable HSM or remote signer from a wrong key, PIN or provider. */
@InternalApi
public final class KeyOutage {

  private KeyOutage() {}

  /** Returns whether a failure to load the node's key may go away without any change. */
  public static boolean caused(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    for (Throwable cause : causes) {
      if (cause instanceof TokenException hsm) {
        return hsm.isTemporary();
      }
    }
    return causes.stream().anyMatch(SigningException.class::isInstance);
  }
}
