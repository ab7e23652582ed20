// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import com.google.inject.Inject;
import dev.hearsay.crypto.BcCrypto;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ForwardingCryptoService;
import java.util.concurrent.atomic.AtomicLong;

class CountingCrypto extends ForwardingCryptoService {
  static final AtomicLong SIGNATURES = new AtomicLong();

  @Inject
  CountingCrypto(BcCrypto bouncyCastle) {
    super(bouncyCastle.service());
  }

  @Override
  public Bytes sign(Bytes message) {
    SIGNATURES.incrementAndGet();
    return super.sign(message);
  }
}
