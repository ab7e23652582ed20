// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.judge;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.platform.WeakInterner;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one copy of each serialized MSP for all configurations and configuration blocks that
 * contain it. MSPs make up most of a configuration, and an organization usually has the same MSP,
 * with the same CRLs, in all of its channels.
 *
 * <p>The pool holds its MSPs weakly, so each is released with the last configuration that uses it.
 * It adopts the first copy that it sees, so passing a configuration from one pool to another adds
 * no copy. Thread-safe.
 */
public final class ConfigurationPool {

  private final WeakInterner<Bytes, Bytes> msps = new WeakInterner<>(msp -> msp);

  /** Returns an equal configuration whose MSPs are shared. */
  public ChannelConfig share(ChannelConfig config) {
    return new ChannelConfig(
        config.channel(),
        config.sequence(),
        share(config.applicationOrgs()),
        share(config.ordererOrgs()),
        config.rules());
  }

  private List<Organization> share(List<Organization> organizations) {
    return organizations.stream()
        .map(org ->
            new Organization(
                org.org(), msps.intern(org.msp()), org.anchors(), org.tlsCertificates()))
        .toList();
  }

  /** Returns the serialized MSP of each organization in a configuration. */
  public static Stream<Bytes> mspsOf(ChannelConfig config) {
    return Stream.concat(config.applicationOrgs().stream(), config.ordererOrgs().stream())
        .map(Organization::msp);
  }

  /**
   * A configuration block that refers to the MSPs of its configuration instead of repeating them.
   * An update's block contains each changed MSP twice.
   *
   * @param pieces the MSPs and the bytes between them, in order
   */
  public record SharedBlock(List<Bytes> pieces) {

    /**
     * Splits a block of any format wherever it contains an MSP. The search never goes back over a
     * partial match, so no content can make it slow. An MSP that it misses only takes more memory.
     */
    public static SharedBlock of(Bytes block, ChannelConfig config) {
      NavigableSet<Bytes> msps = new TreeSet<>();
      mspsOf(config).filter(msp -> !msp.isEmpty()).forEach(msps::add);
      boolean[] isFirstByte = new boolean[1 << Byte.SIZE];
      msps.forEach(msp -> isFirstByte[msp.at(0) & 0xff] = true);

      List<Bytes> pieces = new ArrayList<>();
      int copied = 0;
      for (int at = 0; at < block.length(); ) {
        if (!isFirstByte[block.at(at) & 0xff]) {
          at++;
          continue;
        }
        // The longest match is with one of the two neighbors in lexicographic order.
        Bytes rest = block.slice(at, block.length() - at);
        Bytes below = msps.floor(rest);
        int matched = commonPrefix(below, rest);
        if (below != null && matched == below.length()) {
          pieces.add(copy(block, copied, at));
          pieces.add(below);
          at += matched;
          copied = at;
        } else {
          at += Math.max(matched, commonPrefix(msps.ceiling(rest), rest));
        }
      }
      pieces.add(copied == 0 ? block : copy(block, copied, block.length()));
      return new SharedBlock(List.copyOf(pieces));
    }

    private static int commonPrefix(@Nullable Bytes msp, Bytes rest) {
      if (msp == null) {
        return 0;
      }
      int mismatch = msp.asByteBuffer().mismatch(rest.asByteBuffer());
      return mismatch < 0 ? msp.length() : mismatch;
    }

    private static Bytes copy(Bytes block, int from, int to) {
      return Bytes.wrap(block.slice(from, to - from).toArray());
    }

    /** Returns a copy of the original block. */
    public Bytes bytes() {
      return Bytes.concat(pieces);
    }
  }
}
