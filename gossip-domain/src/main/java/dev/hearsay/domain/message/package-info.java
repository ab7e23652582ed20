// SPDX-License-Identifier: Apache-2.0

/**
 * The protocol's messages and the rules that apply to all of them.
 *
 * <p>Start with {@link dev.hearsay.domain.message.Envelope}, the serialized form, and {@link
 * dev.hearsay.domain.message.Content}, which lists all content types. {@link
 * dev.hearsay.domain.message.TagRules} and {@link dev.hearsay.domain.message.SigningRules} define
 * who may receive a message and how it is verified. {@link dev.hearsay.domain.port.MessageCodec}
 * decodes and encodes messages.
 */
@NullMarked
package dev.hearsay.domain.message;

import org.jspecify.annotations.NullMarked;
