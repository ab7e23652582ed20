// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import dev.hearsay.crypto.msp.Member;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.crypto.msp.MspValidation;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.wire.HashFunction;
import java.util.List;
import java.util.Optional;

/** Requires the signature of any member of one organization. */
record SingleOrganizationPolicy(Msp msp) implements FabricBlockVerifier.SigningPolicy {

  FabricBlockVerifier verifier(ChannelId channel) {
    return new FabricBlockVerifier(channel, this, HashFunction.SHA256);
  }

  @Override
  public MspValidation validate(PeerIdentity identity) {
    return ParsedIdentity.parse(identity)
        .filter(parsed -> parsed.org().equals(msp.org()))
        .map(msp::validate)
        .orElseGet(() -> MspValidation.Rejected.unparsable(identity));
  }

  @Override
  public boolean acceptsConsenterNumbers() {
    return false;
  }

  @Override
  public Optional<PeerIdentity> consenter(int number) {
    return Optional.empty();
  }

  @Override
  public boolean isSatisfiedBy(List<Member> signers) {
    return !signers.isEmpty();
  }
}
