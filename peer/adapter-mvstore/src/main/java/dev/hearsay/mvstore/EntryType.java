// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.mvstore;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.peer.privatedata.TransientEntry;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import java.nio.ByteBuffer;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;

/**
 * The format in which entries are stored in the file. If the format changes, the map that holds the
 * entries must be renamed.
 */
final class EntryType extends BasicDataType<TransientEntry> {

  private static final int OVERHEAD_BYTES = 200;

  @Override
  public TransientEntry[] createStorage(int size) {
    return new TransientEntry[size];
  }

  /** Returns an estimate of the entry's size, which is used only for the cache. */
  @Override
  public int getMemory(TransientEntry entry) {
    return OVERHEAD_BYTES
        + entry.payload().rwset().length()
        + entry.payload().collectionConfigs().length();
  }

  @Override
  public void write(WriteBuffer out, TransientEntry entry) {
    PrivatePayload payload = entry.payload();
    TextType.INSTANCE.write(out, payload.txId());
    TextType.INSTANCE.write(out, payload.namespace());
    TextType.INSTANCE.write(out, payload.collection());
    out.putLong(payload.simulationHeight());
    out.putLong(entry.lifetime().height());
    out.putLong(entry.lifetime().blockToLive());
    write(out, payload.collectionConfigs());
    write(out, payload.rwset());
  }

  private static void write(WriteBuffer out, Bytes bytes) {
    out.putVarInt(bytes.length()).put(bytes.asByteBuffer());
  }

  @Override
  public TransientEntry read(ByteBuffer in) {
    String txId = TextType.INSTANCE.read(in);
    String namespace = TextType.INSTANCE.read(in);
    String collection = TextType.INSTANCE.read(in);
    long simulationHeight = in.getLong();
    Lifetime lifetime = new Lifetime(in.getLong(), in.getLong());
    Bytes configs = readBytes(in);
    Bytes rwset = readBytes(in);
    return new TransientEntry(
        new PrivatePayload(collection, namespace, txId, rwset, simulationHeight, configs),
        lifetime);
  }

  private static Bytes readBytes(ByteBuffer in) {
    byte[] bytes = new byte[TextType.readLength(in)];
    in.get(bytes);
    return Bytes.wrap(bytes);
  }
}
