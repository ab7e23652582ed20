// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.crypto;

import static dev.hearsay.testkit.crypto.KeylessFixture.LATER;
import static dev.hearsay.testkit.crypto.KeylessFixture.ORDERERS;
import static dev.hearsay.testkit.crypto.KeylessFixture.ORG1;
import static dev.hearsay.testkit.crypto.KeylessFixture.ORG2;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.testkit.contracts.BlockFormatContract;
import dev.hearsay.testkit.contracts.BlockFormatContract.Chain;
import java.util.List;
import java.util.Map;

/** The blocks that {@link BlockFormatContract} needs, in the keyless format. */
public final class KeylessChain {

  /** The channel of the blocks. */
  public static final ChannelId CHANNEL = ChannelId.of("contract");

  private final KeylessAuthority authority = new KeylessAuthority("contract");

  private KeylessChain() {}

  /** Creates a chain whose update and ordinary block have the given numbers. */
  public static Chain create(long updateNumber, long ordinaryNumber) {
    return new KeylessChain().chain(updateNumber, ordinaryNumber);
  }

  private Chain chain(long updateNumber, long ordinaryNumber) {
    ValidatedIdentity orderer = authority.newIdentity(ORDERERS, "orderer", LATER);
    ValidatedIdentity admin = authority.newAdministrator(ORG1);
    KeylessConfig first =
        KeylessConfig.genesis(
            CHANNEL, Map.of(ORG1, List.of(Endpoint.of("peer0", 7051)), ORG2, List.of()), ORDERERS);
    Bytes update =
        KeylessTransaction.update(
            authority, orderer, first, first.withoutMember(ORG2), List.of(admin));
    return new Chain(
        CHANNEL,
        block(0, 0, KeylessTransaction.genesis(authority, orderer, first)),
        block(updateNumber, updateNumber, update),
        ORG2,
        admin.identity(),
        block(ordinaryNumber, updateNumber, Bytes.utf8("transaction")));
  }

  private Bytes block(long number, long lastConfiguration, Bytes data) {
    return authority.newOrderedBlock(
        CHANNEL, number, Bytes.EMPTY, ORDERERS, lastConfiguration, data);
  }
}
