// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.configupdate;

import static dev.hearsay.domain.configupdate.ListedBlocks.CHANNEL;
import static dev.hearsay.domain.configupdate.ListedBlocks.signedBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.configupdate.ConfigDecision.Accepted;
import dev.hearsay.domain.configupdate.ConfigDecision.Ignored;
import dev.hearsay.domain.configupdate.ConfigDecision.Refused;
import dev.hearsay.domain.configupdate.ListedBlocks.Text;
import dev.hearsay.domain.configupdate.ListedBlocks.Transaction;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigUpdateValidatorTest {

  private static final String ROOT = ConfigElements.ROOT;
  private static final String APPLICATION = ROOT + "/Application";
  private static final String ORDERER = ROOT + "/Orderer";
  private static final String CONSORTIUMS = ROOT + "/Consortiums";
  private static final ConfigElements NONE = new ConfigElements(List.of());
  private static final long SEQUENCE = 5;

  private final ListedBlocks format = new ListedBlocks();
  private final ConfigElement size = size(3, "Admins");
  private final ConfigElement larger = size(4, "Admins");
  private ConfigElements current =
      new ConfigElements(
          List.of(
              group(ROOT, 0, "", "Application", "Orderer", "Consortiums"),
              new ConfigElement(
                  ConfigElement.groupName(APPLICATION),
                  APPLICATION,
                  0,
                  "Admins",
                  List.of(size.name(), ConfigElement.groupName(APPLICATION + "/Org")),
                  new Text("")),
              size,
              group(APPLICATION + "/Org", 0, "OrgMSP"),
              group(ORDERER, 0, "", "Org"),
              group(ORDERER + "/Org", 0, "OrgMSP"),
              group(CONSORTIUMS, 0, "", "Sample"),
              group(CONSORTIUMS + "/Sample", 0, "", "Org"),
              group(CONSORTIUMS + "/Sample/Org", 0, "OrgMSP")));
  private boolean knowsRoles = true;

  // ---- the transaction

  @Test
  void updateThatTheRightAdministratorsSignedIsAccepted() {
    Transaction next = update("app", larger);

    assertThat(validate(next)).isEqualTo(new Accepted(next.config()));
    assertThat(validate(next).adopted()).contains(next.config());
  }

  @Test
  void ordinaryBlockNeedsNoDecision() {
    Bytes ordinary = Bytes.utf8("transactions");

    assertThat(validator().validate(currentBlock(), ordinary)).isEmpty();
  }

  @Test
  void currentBlockMustContainAConfiguration() {
    Bytes next = format.add(update("app", larger));

    assertThatIllegalArgumentException().isThrownBy(() -> validator().validate(Bytes.EMPTY, next));
  }

  @Test
  void transactionWithoutACreatorIsIgnored() {
    Transaction next = update("app", larger);
    next.creator = null;

    assertThat(validate(next)).isInstanceOf(Ignored.class);
    assertThat(validate(next).adopted()).isEmpty();
  }

  @Test
  void transactionOfAnotherChannelIsIgnored() {
    Transaction next = update("app", larger);
    next.channel = ChannelId.of("other");

    assertThat(validate(next)).isInstanceOf(Ignored.class);
  }

  @ParameterizedTest
  @ValueSource(longs = {SEQUENCE - 1, SEQUENCE, SEQUENCE + 2})
  void sequenceNumberMustBeTheNextOne(long sequence) {
    Transaction next = update("app", larger);
    next.sequence = sequence;

    assertRefused(validate(next), "its sequence number is " + sequence);
  }

  @Test
  void configurationWithoutAnUpdateIsRefused() {
    Transaction next = update("app", larger);
    next.update = null;

    assertRefused(validate(next), "last_update is missing");
  }

  @Test
  void updateOfAnotherChannelIsRefused() {
    Transaction next = update("app", larger);
    next.update = new SignedUpdate(ChannelId.of("other"), NONE, NONE, List.of());

    assertRefused(validate(next), "belongs to another channel");
  }

  @Test
  void configurationMustBeTheResultOfItsUpdate() {
    Transaction next = update("app", larger);
    next.elements = current.with(List.of(size(4, "Writers")));

    assertRefused(
        validate(next), size.name() + " does not match the result of applying last_update");
  }

  @Test
  void unsupportedConfigurationIsRefused() {
    Transaction next = update("app", larger);
    next.isUnsupported = true;

    assertRefused(validate(next), "unsupported");
  }

  // ---- replaying the update

  @Test
  void relativePolicyIsResolvedInTheGroupOfTheElement() {
    assertRefused(validate(update("root", larger)), "policy /Channel/Application/Admins");
  }

  @Test
  void policyBeforeTheUpdateDecides() {
    current = current.with(List.of(size(3, "/Channel/Admins")));

    assertRefused(validate(update("app", larger)), "policy /Channel/Admins");
    assertThat(validate(update("root", larger))).isInstanceOf(Accepted.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "../Admins", "/Other/Admins"})
  void elementWithoutAValidPolicyCannotBeChanged(String modPolicy) {
    current = current.with(List.of(size(3, modPolicy)));

    assertRefused(validate(update("app", larger)), "cannot be changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/", "a//b", "a b"})
  void changedElementNeedsAValidPolicy(String modPolicy) {
    assertRefused(
        validate(update("app", size(4, modPolicy))),
        "has no valid modification policy in the update");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 3, 5})
  void changedElementNeedsTheNextVersion(long version) {
    assertRefused(validate(update("app", size(version, "Admins"))), "but the next version is 4");
  }

  @Test
  void newElementStartsAtVersionZeroAndNeedsOnlyThePolicyOfItsGroup() {
    ConfigElement parent = group(ORDERER, 1, "", "Org", "New");

    assertThat(validate(update("root", parent, group(ORDERER + "/New", 0, "NewMSP"))))
        .isInstanceOf(Accepted.class);
    assertRefused(
        validate(update("root", parent, group(ORDERER + "/New", 1, "NewMSP"))),
        "but the next version is 0");
  }

  @Test
  void elementsThatWereReadMustBeCurrent() {
    assertRefused(
        validate(reading(size(2, ""), larger)), "has version 3, but the update expects version 2");
    assertRefused(validate(reading(group(ROOT + "/Gone", 0, ""), larger)), "does not exist");
    assertThat(validate(reading(size, larger))).isInstanceOf(Accepted.class);
  }

  @Test
  void writingAnElementWithTheVersionThatWasReadChangesNothing() {
    assertRefused(validate(reading(size, size)), "changes no element");
  }

  // ---- what no update may change

  @ParameterizedTest
  @ValueSource(strings = {APPLICATION, ORDERER, CONSORTIUMS + "/Sample"})
  void organizationKeepsItsMspId(String parent) {
    assertRefused(
        validate(update("root", group(parent + "/Org", 1, "OtherMSP"))), "changes its MSP ID");
    assertThat(validate(update("root", group(parent + "/Org", 1, "OrgMSP"))))
        .isInstanceOf(Accepted.class);
  }

  @Test
  void organizationMayBeRemoved() {
    assertThat(validate(update("root", group(ORDERER, 1, "")))).isInstanceOf(Accepted.class);
  }

  @Test
  void consortiumsAreNeitherRemovedNorAdded() {
    Transaction removal = update("root", group(ROOT, 1, "", "Application", "Orderer"));
    assertRefused(validate(removal), "may neither be added nor removed");

    current = removal.elements;
    Transaction addition =
        update(
            "root",
            group(ROOT, 2, "", "Application", "Orderer", "Consortiums"),
            group(CONSORTIUMS, 0, ""));
    assertRefused(validate(addition), "may neither be added nor removed");
  }

  // ---- without proof

  @Test
  void updateIsRefusedIfTheAdapterCannotIdentifySigners() {
    knowsRoles = false;

    assertThat(validate(update("nobody", larger)))
        .isEqualTo(new Refused("the crypto adapter cannot identify its signers"));
  }

  @ParameterizedTest
  @ValueSource(longs = {SEQUENCE, SEQUENCE + 2, Long.MIN_VALUE})
  void configurationThatIsNotTheNextOneIsRefused(long sequence) {
    assertRefused(validate(new Transaction(sequence, current)), "the current sequence number is 5");
  }

  @Test
  void malformedTransactionIsRefusedUnlessItHasNoCreator() {
    Transaction malformed = update("app", larger);
    malformed.isMalformed = true;
    assertRefused(validate(malformed), "malformed");

    malformed.creator = null;
    assertThat(validate(malformed)).isInstanceOf(Ignored.class);
  }

  private static void assertRefused(ConfigDecision decision, String reason) {
    assertThat(decision)
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.reason()).contains(reason));
    assertThat(decision.adopted()).isEmpty();
  }

  private ConfigDecision validate(Transaction next) {
    return validator().validate(currentBlock(), format.add(next)).orElseThrow();
  }

  private Bytes currentBlock() {
    return format.add(new Transaction(SEQUENCE, current));
  }

  private Transaction update(String signer, ConfigElement... written) {
    return transaction(signer, NONE, List.of(written));
  }

  private Transaction reading(ConfigElement read, ConfigElement written) {
    return transaction("app", new ConfigElements(List.of(read)), List.of(written));
  }

  private Transaction transaction(String signer, ConfigElements read, List<ConfigElement> written) {
    Transaction next = new Transaction(SEQUENCE + 1, current.with(written));
    next.update =
        new SignedUpdate(CHANNEL, read, new ConfigElements(written), List.of(signedBy(signer)));
    return next;
  }

  /** The crypto service has only {@code signers}, and accepts every signature. */
  private ConfigUpdateValidator validator() {
    Object crypto =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {LedgerCrypto.class},
            (proxy, method, arguments) ->
                knowsRoles ? Optional.of(signers((List<?>) arguments[1])) : Optional.empty());
    return new ConfigUpdateValidator(format, (LedgerCrypto) crypto);
  }

  private static Signers signers(List<?> signatures) {
    return new Peers(
        signatures.stream()
            .map(signature -> ((SignedData) signature).signer())
            .map(signer -> new Peers.Peer(new OrgId(signer.serialized().toUtf8()), signer))
            .toList());
  }

  private static ConfigElement size(long version, String modPolicy) {
    return new ConfigElement(
        ConfigElement.valueName(APPLICATION, "Size"),
        APPLICATION,
        version,
        modPolicy,
        List.of(),
        new Text(""));
  }

  /** A group that the administrators of the root may change. */
  private static ConfigElement group(String path, long version, String mspId, String... groups) {
    List<String> members =
        Stream.of(groups).map(name -> ConfigElement.groupName(path + "/" + name)).toList();
    return new ConfigElement(
        ConfigElement.groupName(path), path, version, "/Channel/Admins", members, new Text(mspId));
  }
}
