// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.connection.ConnectionJobResult;
import dev.hearsay.domain.trust.SigningQueue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The keys of {@code kinds} in the JSON of {@code hearsay replay} stay when inputs are renamed. */
class InputNamesTest {

  /** The keys that programs may use. */
  private static final List<String> KEYS =
      List.of(
          "Acknowledge",
          "BlockChecked",
          "ChannelDue",
          "Checked",
          "ConfigAccepted",
          "ConfigRefused",
          "Connect",
          "ConnectionDue",
          "DiscoveryDue",
          "Gossip",
          "HandshakeJudged",
          "HandshakeSigned",
          "HandshakeSigningFailed",
          "IdentityDue",
          "IdentityPullDue",
          "IntroductionDue",
          "JoinChannel",
          "LeaveChannel",
          "LinkDown",
          "LinkUp",
          "Pinged",
          "PushDue",
          "Received",
          "Respond",
          "Revalidated",
          "Send",
          "SendByCriteria",
          "Signed",
          "SigningFailed",
          "Stop",
          "Subscribe",
          "SubscribePassThrough",
          "SubscriberDue",
          "SubscriberRead",
          "Suspect",
          "TrustEnded",
          "Unsubscribe",
          "UpdateChaincodes",
          "UpdateLedgerHeight",
          "UpdateMetadata",
          "Writable");

  @Test
  void renamedInputsKeepTheirKeys() {
    List<String> names = new ArrayList<>();
    addNames(Input.class, names);
    addNames(Input.Command.class, names);
    addNames(ConnectionJobResult.class, names);
    addNames(SigningQueue.Completed.class, names);

    assertThat(names)
        .as(
            "a renamed input keeps its key: add it to InputNames; a removed one is deleted from"
                + " KEYS")
        .containsAll(KEYS)
        .doesNotHaveDuplicates();
  }

  private static void addNames(Class<?> type, List<String> names) {
    if (type.isSealed()) {
      for (Class<?> variant : type.getPermittedSubclasses()) {
        addNames(variant, names);
      }
    } else {
      names.add(InputNames.of(type));
    }
  }

  @Test
  void commandsCountByThemselves() {
    assertThat(InputNames.of(new Input.Commanded(1, new Input.Command.Stop()))).isEqualTo("Stop");
    assertThat(InputNames.of(new Input.IntroductionDue())).isEqualTo("IntroductionDue");
  }

  @Test
  void renamedInputsAreCalledByTheirFirstName() {
    record MessageVerified() {}

    assertThat(InputNames.of(MessageVerified.class)).isEqualTo("Checked");
  }
}
