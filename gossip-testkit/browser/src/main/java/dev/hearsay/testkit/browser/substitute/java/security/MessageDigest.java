// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser.substitute.java.security;

import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;

/** An implementation of SHA-256, as defined in FIPS 180-4. */
public final class MessageDigest {

  private static final int BLOCK_BYTES = 64;

  /** The first 32 bits of the fractional parts of the square roots of the first 8 primes. */
  private static final int[] INITIAL_HASH = {
    0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19
  };

  /** The first 32 bits of the fractional parts of the cube roots of the first 64 primes. */
  private static final int[] K = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2
  };

  private final int[] hash = INITIAL_HASH.clone();
  private final int[] schedule = new int[K.length];
  private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
  private long length;

  private MessageDigest() {}

  /** Returns a new digest. Only SHA-256 is supported. */
  public static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
    if (!algorithm.equals("SHA-256")) {
      throw new NoSuchAlgorithmException(algorithm);
    }
    return new MessageDigest();
  }

  /** Updates the digest with the given bytes. */
  public void update(byte[] input) {
    int done = 0;
    while (done < input.length) {
      int count = Math.min(input.length - done, block.remaining());
      block.put(input, done, count);
      done += count;
      addFullBlock();
    }
    length += input.length;
  }

  /** Updates the digest with the buffer's remaining bytes. */
  public void update(ByteBuffer input) {
    byte[] bytes = new byte[input.remaining()];
    input.get(bytes);
    update(bytes);
  }

  /** Updates the digest with the given bytes and completes the hash. */
  public byte[] digest(byte[] input) {
    update(input);
    return digest();
  }

  /** Completes the hash and resets the digest. */
  public byte[] digest() {
    block.put((byte) 0x80);
    addFullBlock();
    while (block.remaining() != Long.BYTES) {
      block.put((byte) 0);
      addFullBlock();
    }
    block.putLong(Byte.SIZE * length);
    addFullBlock();
    ByteBuffer result = ByteBuffer.allocate(Integer.BYTES * hash.length);
    result.asIntBuffer().put(hash);
    System.arraycopy(INITIAL_HASH, 0, hash, 0, hash.length);
    length = 0;
    return result.array();
  }

  private void addFullBlock() {
    if (!block.hasRemaining()) {
      block.clear();
      addBlock();
    }
  }

  // ---- variable names follow the standard

  private void addBlock() {
    int[] w = schedule();
    int a = hash[0];
    int b = hash[1];
    int c = hash[2];
    int d = hash[3];
    int e = hash[4];
    int f = hash[5];
    int g = hash[6];
    int h = hash[7];
    for (int t = 0; t < K.length; t++) {
      int sum1 =
          Integer.rotateRight(e, 6) ^ Integer.rotateRight(e, 11) ^ Integer.rotateRight(e, 25);
      int t1 = h + sum1 + ((e & f) ^ (~e & g)) + K[t] + w[t];
      int sum0 =
          Integer.rotateRight(a, 2) ^ Integer.rotateRight(a, 13) ^ Integer.rotateRight(a, 22);
      int t2 = sum0 + ((a & b) ^ (a & c) ^ (b & c));
      h = g;
      g = f;
      f = e;
      e = d + t1;
      d = c;
      c = b;
      b = a;
      a = t1 + t2;
    }
    hash[0] += a;
    hash[1] += b;
    hash[2] += c;
    hash[3] += d;
    hash[4] += e;
    hash[5] += f;
    hash[6] += g;
    hash[7] += h;
  }

  private int[] schedule() {
    int[] w = schedule;
    block.asIntBuffer().get(w, 0, 16);
    for (int t = 16; t < w.length; t++) {
      int x = w[t - 15];
      int y = w[t - 2];
      int sigma0 = Integer.rotateRight(x, 7) ^ Integer.rotateRight(x, 18) ^ (x >>> 3);
      int sigma1 = Integer.rotateRight(y, 17) ^ Integer.rotateRight(y, 19) ^ (y >>> 10);
      w[t] = sigma1 + w[t - 7] + sigma0 + w[t - 16];
    }
    return w;
  }
}
