// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.block;

import com.google.protobuf.ByteString;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.Transaction;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.common.ConfigSignature;
import dev.hearsay.wire.common.ConfigUpdate;
import dev.hearsay.wire.common.ConfigUpdateEnvelope;
import dev.hearsay.wire.common.Envelope;
import dev.hearsay.wire.config.ConfigUpdates;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A factory for channel configuration updates, signed by the channel's administrators. An update
 * can be submitted to an orderer. If there is no orderer, use {@link ConfigUpdates#apply} and
 * {@link BlockMaker#configuring(dev.hearsay.wire.common.ConfigEnvelope)} to create the
 * configuration block. Not thread-safe.
 */
public final class ConfigUpdateMaker {

  private final List<Signer> administrators;
  private final RandomGenerator random;

  /**
   * Creates an update maker.
   *
   * @param administrators the identities that sign the updates, at least one; the first is also the
   *     submitter
   * @param random the source of nonces
   */
  public ConfigUpdateMaker(List<SigningIdentity> administrators, RandomGenerator random) {
    this(random, administrators.stream().map(Signer::of).toList());
  }

  /**
   * Creates an update maker that signs with the given crypto services. The services can come from
   * any crypto adapter.
   */
  public static ConfigUpdateMaker of(
      List<? extends MessageCryptoService> administrators, RandomGenerator random) {
    return new ConfigUpdateMaker(random, administrators.stream().map(Signer::of).toList());
  }

  private ConfigUpdateMaker(RandomGenerator random, List<Signer> administrators) {
    if (administrators.isEmpty()) {
      throw new IllegalArgumentException("no administrator; specify at least one");
    }
    this.administrators = administrators;
    this.random = random;
  }

  /**
   * Creates the transaction that applies a change to the configuration.
   *
   * @param current the block that contains the current configuration
   * @param change a function that receives the root group and returns the modified group; it does
   *     not need to update versions
   * @throws IllegalArgumentException if the block contains no configuration
   */
  public Envelope update(Bytes current, UnaryOperator<ConfigGroup.Builder> change) {
    return sign(ConfigUpdates.compute(current, change));
  }

  /** Signs an update and wraps it in a transaction. */
  public Envelope sign(ConfigUpdate update) {
    ConfigUpdateEnvelope.Builder signed =
        ConfigUpdateEnvelope.newBuilder().setConfigUpdate(update.toByteString());
    administrators.forEach(
        administrator -> signed.addSignatures(signature(administrator, signed.getConfigUpdate())));
    Signer submitter = administrators.getFirst();
    return submitter.transaction(
        Transaction.CONFIG_UPDATE,
        update.getChannelIdBytes(),
        signed.build().toByteString(),
        random);
  }

  private ConfigSignature signature(Signer administrator, ByteString update) {
    ByteString header = administrator.newHeader(random);
    return ConfigSignature.newBuilder()
        .setSignatureHeader(header)
        .setSignature(administrator.sign(header.concat(update)))
        .build();
  }
}
