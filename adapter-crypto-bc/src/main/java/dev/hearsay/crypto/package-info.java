// SPDX-License-Identifier: Apache-2.0

/**
 * The crypto adapter, which validates identities, signatures and blocks the way a Fabric peer does.
 * It uses Bouncy Castle, and a faster library if one is available. {@link
 * dev.hearsay.crypto.BcCrypto} creates the adapter from an MSP directory.
 *
 * <table>
 * <caption>Main classes by topic</caption>
 * <tr><td>Trusted organizations, global and per channel</td>
 * <td>{@link dev.hearsay.crypto.TrustRegistry}</td></tr>
 * <tr><td>Identity validation within an organization</td>
 * <td>{@link dev.hearsay.crypto.msp.Msp}</td></tr>
 * <tr><td>Sharing of MSPs between channels</td>
 * <td>{@code MspPool}</td></tr>
 * <tr><td>Certificate chains</td>
 * <td>{@link dev.hearsay.crypto.x509.ChainVerifier}</td></tr>
 * <tr><td>Message and block signatures</td>
 * <td>{@link dev.hearsay.crypto.signature.VerificationKey}</td></tr>
 * <tr><td>CA signatures</td>
 * <td>{@link dev.hearsay.crypto.x509.CertificateSignatureVerifier}</td></tr>
 * <tr><td>Revocation</td>
 * <td>{@code msp.MspAuthorities}</td></tr>
 * <tr><td>Channel policies</td>
 * <td>{@code ChannelMspManager}, built on {@code domain.policy}</td></tr>
 * <tr><td>Blocks</td>
 * <td>{@link dev.hearsay.crypto.block.FabricBlockVerifier}</td></tr>
 * <tr><td>Library selection for each key type</td>
 * <td>{@link dev.hearsay.crypto.signature.SignatureProvider}</td></tr>
 * <tr><td>Key and certificate generation for development</td>
 * <td>{@link dev.hearsay.crypto.generate.CryptoGenerator}</td></tr>
 * </table>
 */
@NullMarked
package dev.hearsay.crypto;

import org.jspecify.annotations.NullMarked;
