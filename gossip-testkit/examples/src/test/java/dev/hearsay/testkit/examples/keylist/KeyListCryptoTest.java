// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.keylist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.testkit.contracts.ChannelConfigurationsContract;
import dev.hearsay.testkit.contracts.MessageCryptoServiceContract;
import dev.hearsay.testkit.contracts.SecurityAdvisorContract;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

final class KeyListCryptoTest {
  private static final ChannelId TRADE = ChannelId.of("contract");
  private static final Bytes DATA = Bytes.utf8("pay 100");

  private record Key(String line, PrivateKey secret) {
    static Key of(String org, Instant expiry) {
      try {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        String encoded = Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
        return new Key(org + " " + encoded + " " + expiry, pair.getPrivate());
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException(e);
      }
    }

    PeerIdentity identity() {
      return new PeerIdentity(Bytes.utf8(line));
    }

    KeyListCrypto alone() {
      return new KeyListCrypto(line, secret, line);
    }
  }

  private final Key own = Key.of("shop", Instant.MAX);
  private final Key colleague = Key.of("shop", Instant.MAX);
  private final Key expired = Key.of("shop", Instant.EPOCH);
  private final Key removed = Key.of("shop", Instant.MAX);
  private final Key other = Key.of("bank", Instant.MAX);
  private final Key orderer = Key.of("notary", Instant.MAX);
  private final Key stranger = Key.of("strange", Instant.MAX);

  private final Organization shop = organization("shop", own, colleague, expired);
  private final Organization bank = organization("bank", other);
  private final Organization notary = organization("notary", orderer);
  private final KeyListCrypto crypto = joined(own, shop);
  private final Bytes block = orderer.alone().newBlock(TRADE, 7, DATA);

  private static Organization organization(String name, Key... keys) {
    return organization(name, Stream.of(keys).map(Key::line).collect(Collectors.joining("\n")));
  }

  private static Organization organization(String name, String list) {
    return new Organization(new OrgId(name), Bytes.utf8(list), List.of(), List.of());
  }

  private KeyListCrypto joined(Key key, Organization local) {
    var node = new KeyListCrypto(key.line(), key.secret(), local.msp().toUtf8());
    node.accept(new ChannelConfig(TRADE, 1, List.of(shop, bank), List.of(notary)));
    return node;
  }

  @Nested
  class Service extends MessageCryptoServiceContract {
    @Override
    protected MessageCryptoServiceContract.World world() {
      return new MessageCryptoServiceContract.World(
          crypto,
          joined(colleague, shop),
          joined(other, bank),
          stranger.identity(),
          removed.identity(),
          expired.identity(),
          Instant.EPOCH,
          new PeerIdentity(Bytes.utf8(other.line().replaceFirst("bank", "shop"))),
          block);
    }

    @Override
    protected Optional<SignedData> signatureOfRevokedMember() {
      return Optional.of(new SignedData(removed.identity(), DATA, removed.alone().sign(DATA)));
    }

    @Override
    protected Optional<Bytes> nextBlock() {
      return Optional.empty();
    }

    @Override
    protected Optional<Bytes> blockWithoutData() {
      return Optional.empty();
    }

    @Override
    protected Optional<SignedData> signatureOfAdministrator() {
      return Optional.empty();
    }

    @Override
    protected Optional<ChannelConfig> configurationWithOtherMembers() {
      return Optional.empty();
    }
  }

  @Nested
  class Advisor extends SecurityAdvisorContract {
    @Override
    protected SecurityAdvisorContract.World world() {
      return new SecurityAdvisorContract.World(
          crypto,
          shop.org(),
          own.identity(),
          removed.identity(),
          bank.org(),
          other.identity(),
          stranger.identity());
    }
  }

  @Nested
  class Channels extends ChannelConfigurationsContract {
    @Override
    protected ChannelConfigurationsContract.World world() {
      KeyListCrypto node = own.alone();
      List<Organization> unusable =
          List.of(
              organization("bank", "no list"),
              organization("bank", other, colleague),
              organization("bank", "bank AAAA " + Instant.MAX),
              organization("bank", "bank !!!! " + Instant.MAX),
              organization("bank", other.line() + "later"));
      return new ChannelConfigurationsContract.World(
          node, node, shop, bank, other.alone(), unusable);
    }
  }

  // The contracts cannot forge a block in this format.

  private boolean isValid(Bytes candidate) {
    return crypto.verifyBlock(TRADE, 7, candidate) instanceof BlockVerdict.Valid;
  }

  @Test
  void signatureCoversEveryByteOfABlock() {
    assertThat(isValid(block)).isTrue();
    for (int i = 0; i < block.length(); i++) {
      byte[] changed = block.toArray();
      changed[i] ^= 1;
      assertThat(isValid(Bytes.wrap(changed))).as("byte %s", i).isFalse();
    }
  }

  @Test
  void blockOfAnotherChannelWithTheSameOrdererIsRejected() {
    assertThat(isValid(orderer.alone().newBlock(ChannelId.of("other"), 7, DATA))).isFalse();
  }

  @Test
  void readerCannotSignABlock() {
    assertThat(isValid(crypto.newBlock(TRADE, 7, DATA))).isFalse();
  }

  @Test
  void signedMessageCannotPassAsABlock() {
    Bytes signature = orderer.alone().sign(Bytes.utf8("block contract 7\npay 100"));

    assertThat(isValid(Bytes.concat(List.of(signature, DATA)))).isFalse();
  }

  @Test
  void ordererNeedsBothItsLineAndThePolicy() {
    List<Organization> readers = List.of(shop, bank);
    Organization replaced = organization("notary", Key.of("notary", Instant.MAX));
    crypto.accept(new ChannelConfig(TRADE, 2, readers, List.of(replaced)));
    assertThat(isValid(block)).isFalse();

    ChannelRules onlyBank = ChannelRules.ofMembers(readers, List.of(bank));
    crypto.accept(new ChannelConfig(TRADE, 3, readers, List.of(notary), onlyBank));
    assertThat(isValid(block)).isFalse();
  }

  @Test
  void signaturesOfARemovedKeyAreRejected() {
    KeyListCrypto author = other.alone();
    assertThat(crypto.verify(author.self(), author.sign(DATA), DATA)).isTrue();

    Organization replaced = organization("bank", Key.of("bank", Instant.MAX));
    crypto.accept(new ChannelConfig(TRADE, 2, List.of(shop, replaced), List.of(notary)));

    assertThat(crypto.verify(author.self(), author.sign(DATA), DATA)).isFalse();
  }
}
